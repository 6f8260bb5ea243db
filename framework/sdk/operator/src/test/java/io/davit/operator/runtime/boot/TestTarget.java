package io.davit.operator.runtime.boot;

import io.davit.operator.Template;
import io.davit.operator.runtime.TestServer;
import io.davit.port.TcpProxy;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** An API server behind an address that can fail, hang, or lead to another server. */
final class TestTarget implements AutoCloseable {

    enum Mode {
        WORKING,
        CLOSING_CONNECTIONS,
        HANGING
    }

    private final Path kubeconfig;
    private volatile TestServer server = newServer();
    private volatile Mode mode = Mode.WORKING;
    private final TcpProxy proxy = TcpProxy.start(() -> mode == Mode.CLOSING_CONNECTIONS
            ? List.of()
            : List.of(client().getMasterUrl().getPort()));

    TestTarget(Path kubeconfig) throws IOException {
        this.kubeconfig = kubeconfig;
        writeKubeconfig(server.config().getOauthToken());
    }

    private static TestServer newServer() {
        TestServer server = new TestServer();
        server.client()
                .resource(Template.of("metadata: {name: tenant-default}").as(Namespace.class))
                .create();
        return server;
    }

    void writeKubeconfig(String token) throws IOException {
        Files.writeString(kubeconfig, kubeconfigFor(proxy.port(), token));
    }

    /** @param user the fields of the kubeconfig's user, in YAML's flow style */
    void writeKubeconfigWithUser(String user) throws IOException {
        Files.writeString(kubeconfig, kubeconfigWithUser(proxy.port(), user));
    }

    static String kubeconfigFor(int port, String token) {
        return kubeconfigWithUser(port, "token: " + token);
    }

    private static String kubeconfigWithUser(int port, String user) {
        return """
                clusters: [{name: it, cluster: {server: 'https://127.0.0.1:%d', insecure-skip-tls-verify: true}}]
                users: [{name: it, user: {%s}}]
                contexts: [{name: it, context: {cluster: it, user: it}}]
                current-context: it
                """.formatted(port, user);
    }

    Path kubeconfig() {
        return kubeconfig;
    }

    /** Returns a client that does not use the address. */
    KubernetesClient client() {
        return server.client();
    }

    <T extends HasMetadata> Resource<T> object(Class<T> kind, String name) {
        return client().resources(kind).inNamespace("tenant-default").withName(name);
    }

    void setMode(Mode other) {
        mode = other;
        if (other == Mode.HANGING) {
            proxy.blockTraffic();
        } else {
            proxy.resetAndUnblockTraffic();
        }
    }

    void replaceCluster() {
        TestServer former = server;
        server = newServer();
        proxy.closeConnectionsTo(former.client().getMasterUrl().getPort());
        former.close();
    }

    @Override
    public void close() throws IOException {
        proxy.close();
        server.close();
    }
}
