package io.davit.generator;

import io.davit.apiserver.DavitServer;
import io.davit.apiserver.DavitServerOptions;
import io.davit.apiserver.security.StaticToken;
import io.davit.pki.HostNames;
import io.davit.pki.Keyring;
import io.davit.registry.request.Caller;
import io.davit.storage.Store;
import io.davit.storage.memory.MemoryStore;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateEncodingException;
import java.time.Clock;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** An in-memory API server, for checks that need server-side validation. */
public final class TestServer implements AutoCloseable {

    private final Store store = MemoryStore.create();
    private final DavitServer server;
    private final KubernetesClient client;

    private TestServer() {
        Keyring keyring = Keyring.inMemory(HostNames.ofApiServer("10.0.0.1"), Clock.systemUTC());
        server = DavitServer.start(DavitServerOptions.of(store, keyring)
                .withTokens(List.of(new StaticToken("admin-token", Caller.of("admin", "system:masters")))));
        client = new KubernetesClientBuilder().withConfig(createClientConfig()).build();
    }

    public static TestServer start() {
        return new TestServer();
    }

    /** Returns an administrator's client. */
    public KubernetesClient client() {
        return client;
    }

    /** Creates the CRDs, and waits until their resources are served. */
    public void installCrds(List<CustomResourceDefinition> crds) {
        crds.forEach(each -> client.resource(each).create());
        crds.forEach(each -> client.resource(each).waitUntilCondition(TestServer::isEstablished, 10, TimeUnit.SECONDS));
    }

    private static boolean isEstablished(HasMetadata object) {
        return object instanceof CustomResourceDefinition crd
                && crd.getStatus() != null
                && crd.getStatus().getConditions().stream()
                        .anyMatch(each -> each.getType().equals("Established")
                                && each.getStatus().equals("True"));
    }

    private Config createClientConfig() {
        return new ConfigBuilder(Config.empty())
                .withMasterUrl(server.url().toString())
                .withCaCertData(caCertificateBase64())
                .withOauthToken("admin-token")
                .withNamespace("default")
                .withRequestRetryBackoffLimit(0)
                .build();
    }

    /** Returns an administrator's kubeconfig, for external programs. */
    public String kubeconfig() {
        return """
                apiVersion: v1
                kind: Config
                clusters:
                - {name: test, cluster: {server: '%s', certificate-authority-data: %s}}
                users:
                - {name: test, user: {token: admin-token}}
                contexts:
                - {name: test, context: {cluster: test, user: test, namespace: default}}
                current-context: test
                """.formatted(server.url(), caCertificateBase64());
    }

    private String caCertificateBase64() {
        try {
            String body = Base64.getMimeEncoder(64, new byte[] {'\n'})
                    .encodeToString(server.options().keyring().authority().getEncoded());
            String pem = "-----BEGIN CERTIFICATE-----\n" + body + "\n-----END CERTIFICATE-----\n";
            return Base64.getEncoder().encodeToString(pem.getBytes(StandardCharsets.US_ASCII));
        } catch (CertificateEncodingException e) {
            throw new IllegalStateException("the authority's certificate has no encoding", e);
        }
    }

    @Override
    public void close() {
        client.close();
        server.close();
        store.close();
    }
}
