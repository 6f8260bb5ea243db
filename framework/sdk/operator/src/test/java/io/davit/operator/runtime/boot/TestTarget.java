package io.davit.operator.runtime.boot;

import io.davit.operator.Template;
import io.davit.operator.runtime.TestServer;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** An API server behind an address that can fail, hang, or lead to another server. */
final class TestTarget implements AutoCloseable {

    enum Mode {
        WORKING,
        CLOSING_CONNECTIONS,
        HANGING
    }

    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
    private final Path kubeconfig;
    private volatile TestServer server = newServer();
    private volatile Mode mode = Mode.WORKING;

    TestTarget(Path kubeconfig) throws IOException {
        this.kubeconfig = kubeconfig;
        writeKubeconfig(server.config().getOauthToken());
        Thread.startVirtualThread(this::accept);
    }

    private static TestServer newServer() {
        TestServer server = new TestServer();
        server.client()
                .resource(Template.of("metadata: {name: tenant-default}").as(Namespace.class))
                .create();
        return server;
    }

    void writeKubeconfig(String token) throws IOException {
        Files.writeString(kubeconfig, kubeconfigFor(listener.getLocalPort(), token));
    }

    /** @param user the fields of the kubeconfig's user, in YAML's flow style */
    void writeKubeconfigWithUser(String user) throws IOException {
        Files.writeString(kubeconfig, kubeconfigWithUser(listener.getLocalPort(), user));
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
        if (other != Mode.HANGING) {
            closeConnections();
        }
    }

    void replaceCluster() {
        TestServer former = server;
        server = newServer();
        closeConnections();
        former.close();
    }

    private void accept() {
        while (!listener.isClosed()) {
            try {
                Socket client = listener.accept();
                sockets.add(client);
                if (mode == Mode.CLOSING_CONNECTIONS) {
                    client.close();
                } else {
                    Socket upstream = new Socket(
                            InetAddress.getLoopbackAddress(),
                            client().getMasterUrl().getPort());
                    sockets.add(upstream);
                    Thread.startVirtualThread(() -> forward(client, upstream));
                    Thread.startVirtualThread(() -> forward(upstream, client));
                }
            } catch (IOException e) {
                closeConnections();
            }
        }
    }

    private void forward(Socket from, Socket to) {
        byte[] buffer = new byte[16 << 10];
        try (from;
                to) {
            to.setTcpNoDelay(true);
            for (int count; (count = from.getInputStream().read(buffer)) >= 0; ) {
                if (mode != Mode.HANGING) {
                    to.getOutputStream().write(buffer, 0, count);
                }
            }
        } catch (IOException e) {
            sockets.remove(from);
        }
    }

    private void closeConnections() {
        for (Socket socket : sockets) {
            try (socket) {
                sockets.remove(socket);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
        closeConnections();
        server.close();
    }
}
