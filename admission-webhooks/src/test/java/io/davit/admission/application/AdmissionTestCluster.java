package io.davit.admission.application;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.admission.cluster.ClusterReader;
import io.davit.admission.cluster.ServedResource;
import io.davit.admission.cluster.WatchedObjects;
import io.davit.admission.manifest.Manifest;
import io.davit.admission.manifest.Manifests;
import io.davit.apiserver.DavitServer;
import io.davit.apiserver.DavitServerOptions;
import io.davit.apiserver.audit.AuditOptions;
import io.davit.apiserver.audit.AuditPolicy;
import io.davit.apiserver.security.StaticToken;
import io.davit.await.Await;
import io.davit.model.GroupVersionKind;
import io.davit.model.json.Json;
import io.davit.model.meta.Meta;
import io.davit.operator.client.ClusterClient;
import io.davit.pki.HostNames;
import io.davit.pki.Keyring;
import io.davit.pki.Pem;
import io.davit.registry.request.Caller;
import io.davit.storage.Store;
import io.davit.storage.memory.MemoryStore;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.http.HttpResponse;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** An API layer with RBAC and an audit log, or a cluster that is given. */
final class AdmissionTestCluster implements AutoCloseable {

    private static final String ADMIN_TOKEN = "admin-token";
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final Config config;
    private final KubernetesClient client;
    private final Runnable onClose;
    private final Map<GroupVersionKind, ServedResource> resourcesByKind = new ConcurrentHashMap<>();

    /** What became of a request. */
    record Response(int code, ObjectNode body, List<String> warnings) {

        boolean isOk() {
            return code < 300;
        }

        String message() {
            return body.path("message").asString("");
        }
    }

    private AdmissionTestCluster(Config config, Runnable onClose) {
        this.config = config;
        this.client = new KubernetesClientBuilder().withConfig(config).build();
        this.onClose = onClose;
    }

    static AdmissionTestCluster start() {
        return start(MemoryStore.create(), createKeyring(), options -> options);
    }

    static Keyring createKeyring() {
        return Keyring.inMemory(HostNames.ofApiServer("10.0.0.1"), Clock.systemUTC());
    }

    /** Logs all requests, with the objects of writes. */
    static AdmissionTestCluster withAuditLog(Path log) {
        AuditPolicy policy = AuditPolicy.parse("""
                apiVersion: audit.k8s.io/v1
                kind: Policy
                omitStages: [RequestReceived]
                rules: [{level: RequestResponse, verbs: [create, update, patch, delete]}, {level: Metadata}]
                """);
        return start(
                MemoryStore.create(),
                createKeyring(),
                options ->
                        options.withAudit(new AuditOptions(policy, new AuditOptions.Log(log, 0, 0, 0, false), null)));
    }

    static AdmissionTestCluster start(Store store, Keyring keyring, UnaryOperator<DavitServerOptions> customizer) {
        DavitServer server = DavitServer.start(customizer.apply(DavitServerOptions.of(store, keyring)
                .withTokens(List.of(new StaticToken(ADMIN_TOKEN, Caller.of("admin", "system:masters"))))
                .withAdmissionPlugins(List.of(), List.of("Priority", "RuntimeClass"))));
        String authority = Pem.certificates(List.of(keyring.authority()));
        return new AdmissionTestCluster(
                new ConfigBuilder(Config.empty())
                        .withMasterUrl(server.url().toString())
                        .withCaCertData(
                                Base64.getEncoder().encodeToString(authority.getBytes(StandardCharsets.US_ASCII)))
                        .withOauthToken(ADMIN_TOKEN)
                        .withRequestRetryBackoffLimit(0)
                        .build(),
                server::close);
    }

    static AdmissionTestCluster of(Path kubeconfig) {
        return of(Config.fromKubeconfig(kubeconfig.toFile()));
    }

    /** Its clients retry, as in production: kube-apiserver responds with 429 while it fills a new CRD's watch cache. */
    static AdmissionTestCluster of(Config config) {
        return new AdmissionTestCluster(config, () -> {});
    }

    Config config(String namespace) {
        return new ConfigBuilder(config).withNamespace(namespace).build();
    }

    Config config(String namespace, String serviceAccount) {
        String token = client.serviceAccounts()
                .inNamespace(namespace)
                .withName(serviceAccount)
                .tokenRequest()
                .getStatus()
                .getToken();
        return new ConfigBuilder(config(namespace)).withOauthToken(token).build();
    }

    KubernetesClient client() {
        return client;
    }

    ClusterReader reader() {
        return WatchedObjects.createReader(ClusterClient.of(client, TIMEOUT));
    }

    static List<Manifest> parseManifests(String yaml) {
        return Manifests.read("test.yaml", yaml.getBytes(StandardCharsets.UTF_8));
    }

    static ObjectNode parseObject(String yaml) {
        return parseManifests(yaml).getFirst().object();
    }

    /** Creates objects, which has to work. */
    void createOrFail(String yaml) {
        parseManifests(yaml).forEach(each -> createOrFail(each.object()));
    }

    void createOrFail(ObjectNode object) {
        Response response = create(object);
        assertThat(response.isOk()).as(response.message()).isTrue();
    }

    void ensureNamespace(String name) {
        if (client.namespaces().withName(name).get() == null) {
            createOrFail("{apiVersion: v1, kind: Namespace, metadata: {name: %s}}".formatted(name));
        }
    }

    Response create(ObjectNode object) {
        return send("POST", collectionPath(object), "application/json", object);
    }

    Response dryRun(ObjectNode object) {
        return send("POST", collectionPath(object) + "?dryRun=All", "application/json", object);
    }

    Response patch(ObjectNode object, String patch) {
        return send(
                "PATCH",
                collectionPath(object) + "/" + Meta.of(object).name(),
                "application/merge-patch+json",
                Json.parse(patch));
    }

    ObjectNode get(ObjectNode object) {
        return reader().get(collectionPath(object) + "/" + Meta.of(object).name());
    }

    void delete(ObjectNode object) {
        Response response = send(
                "DELETE", collectionPath(object) + "/" + Meta.of(object).name(), "application/json", Json.object());
        assertThat(response.isOk()).as(response.message()).isTrue();
    }

    private String collectionPath(ObjectNode object) {
        GroupVersionKind kind = Manifest.kindOf(object);
        await("the kind " + kind, () -> {
            if (!resourcesByKind.containsKey(kind)) {
                ServedResource.discover(reader()).forEach(each -> resourcesByKind.put(each.kind(), each));
            }
            return resourcesByKind.containsKey(kind);
        });
        String namespace = Meta.of(object).namespace();
        return Objects.requireNonNull(resourcesByKind.get(kind)).path(namespace.isEmpty() ? "default" : namespace);
    }

    private Response send(String method, String path, String type, JsonNode body) {
        HttpResponse<byte[]> response = client.getHttpClient()
                .sendAsync(
                        client.getHttpClient()
                                .newHttpRequestBuilder()
                                .uri(client.getMasterUrl().toString().replaceAll("/$", "") + path)
                                .method(method, type, Json.text(body))
                                .build(),
                        byte[].class)
                .join();
        return new Response(
                response.code(),
                Json.parseObject(response.body()),
                response.headers("Warning").stream()
                        .map(header -> Json.parse(
                                        header.substring(header.indexOf('"')).getBytes(StandardCharsets.ISO_8859_1))
                                .asString())
                        .toList());
    }

    /** The events of an audit log, without a line that is being written. */
    static List<ObjectNode> readAuditEvents(Path log) {
        try {
            String text = new String(Files.readAllBytes(log), StandardCharsets.UTF_8);
            return text.substring(0, text.lastIndexOf('\n') + 1)
                    .lines()
                    .map(line -> (ObjectNode) Json.parse(line))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static void await(String description, BooleanSupplier condition) {
        Await.atMost(TIMEOUT).alias(description).until(condition::getAsBoolean);
    }

    @Override
    public void close() {
        client.close();
        onClose.run();
    }
}
