package io.davit.webhook;

import io.davit.apiserver.DavitServer;
import io.davit.apiserver.DavitServerOptions;
import io.davit.apiserver.security.StaticToken;
import io.davit.generator.crd.CrdGenerator;
import io.davit.operator.runtime.api.KubernetesJson;
import io.davit.pki.HostNames;
import io.davit.pki.Keyring;
import io.davit.registry.request.Caller;
import io.davit.storage.Store;
import io.davit.storage.memory.MemoryStore;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** An API server that calls webhooks, for this module's tests. */
public final class ApiServer implements AutoCloseable {

    private static final String ADMIN_TOKEN = "test-token";

    private final Store store = MemoryStore.create();
    private final DavitServer server;
    private final KubernetesJson json = new KubernetesJson();
    private final List<KubernetesClient> clients = new ArrayList<>();
    private final KubernetesClient client;

    public ApiServer() {
        StaticToken admin = new StaticToken(ADMIN_TOKEN, new Caller("admin", "", List.of("system:masters"), Map.of()));
        Keyring keyring = Keyring.inMemory(HostNames.ofApiServer("10.0.0.1"), Clock.systemUTC());
        server = DavitServer.start(DavitServerOptions.of(store, keyring).withTokens(List.of(admin)));
        client = newClient(config());
    }

    /** Returns a client that is closed with the server. */
    KubernetesClient newClient(Config config) {
        KubernetesClient created = new KubernetesClientBuilder()
                .withConfig(config)
                .withKubernetesSerialization(json.serialization())
                .build();
        clients.add(created);
        return created;
    }

    public Config configOfServiceAccount(String namespace, String name) {
        return new ConfigBuilder(config())
                .withNamespace(namespace)
                .withImpersonateUsername("system:serviceaccount:%s:%s".formatted(namespace, name))
                .build();
    }

    /** Disables retries, because the failures are intended. */
    public Config config() {
        return new ConfigBuilder(Config.empty())
                .withMasterUrl(server.url().toString())
                .withTrustCerts(true)
                .withOauthToken(ADMIN_TOKEN)
                .withNamespace("default")
                .withRequestRetryBackoffLimit(0)
                .build();
    }

    public KubernetesClient client() {
        return client;
    }

    public KubernetesJson json() {
        return json;
    }

    public void createNamespaceIfAbsent(String name) {
        if (client.namespaces().withName(name).get() == null) {
            client.resource(new NamespaceBuilder()
                            .withNewMetadata()
                            .withName(name)
                            .endMetadata()
                            .build())
                    .create();
        }
    }

    public void installCrds(Class<?>... kinds) {
        CrdGenerator.of(List.of(kinds)).forEach(crd -> {
            client.resource(crd).serverSideApply();
            client.resource(crd)
                    .waitUntilCondition(
                            each -> each.getStatus() != null
                                    && each.getStatus().getConditions().stream()
                                            .anyMatch(is -> is.getType().equals("Established")
                                                    && is.getStatus().equals("True")),
                            10,
                            TimeUnit.SECONDS);
        });
    }

    @Override
    public void close() {
        clients.forEach(KubernetesClient::close);
        server.close();
        store.close();
    }
}
