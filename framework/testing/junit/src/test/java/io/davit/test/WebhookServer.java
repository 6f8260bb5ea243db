package io.davit.test;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.davit.model.json.Json;
import io.davit.pki.HostNames;
import io.davit.pki.Keyring;
import io.davit.pki.Pem;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import tools.jackson.databind.node.ObjectNode;

/** An HTTPS webhook server with its own CA. */
final class WebhookServer implements AutoCloseable {

    private final Keyring keyring;
    private final Function<ObjectNode, ObjectNode> handler;
    private final ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor();
    private final HttpsServer server;

    /**
     * @param hosts the host names in its certificate
     * @param handler computes a review's {@code response} from its {@code request}
     */
    WebhookServer(List<String> hosts, Function<ObjectNode, ObjectNode> handler) {
        this.keyring = Keyring.inMemory(HostNames.of(hosts), Clock.systemUTC());
        this.handler = handler;
        try {
            server = HttpsServer.create(new InetSocketAddress(0), 0);
            server.setHttpsConfigurator(new HttpsConfigurator(createSslContext()));
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalStateException("cannot serve a webhook", e);
        }
        server.setExecutor(executor);
        server.createContext("/", this::handle);
        server.start();
    }

    int port() {
        return server.getAddress().getPort();
    }

    /** The {@code url} of a {@code clientConfig}. */
    String url() {
        return "https://127.0.0.1:" + port() + "/webhook";
    }

    /** Returns its CA as a {@code caBundle}. */
    String caBundle() {
        return caBundle(keyring);
    }

    static String caBundle(Keyring keyring) {
        return Base64.getEncoder()
                .encodeToString(Pem.certificates(List.of(keyring.authority())).getBytes(StandardCharsets.US_ASCII));
    }

    @Override
    public void close() {
        server.stop(0);
        executor.shutdownNow();
    }

    private SSLContext createSslContext() throws IOException, GeneralSecurityException {
        KeyStore keys = KeyStore.getInstance("PKCS12");
        keys.load(null, null);
        keys.setKeyEntry(
                "webhook",
                keyring.serving().key(),
                new char[0],
                keyring.serving().chain().toArray(X509Certificate[]::new));
        KeyManagerFactory factory = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        factory.init(keys, new char[0]);
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(factory.getKeyManagers(), null, null);
        return tls;
    }

    private void handle(HttpExchange exchange) throws IOException {
        ObjectNode review = Json.parseObject(exchange.getRequestBody().readAllBytes());
        ObjectNode request = (ObjectNode) review.path("request");
        ObjectNode response = handler.apply(request);
        response.put("uid", request.path("uid").asString());
        ObjectNode reviewResponse = Json.object()
                .put("kind", review.path("kind").asString())
                .put("apiVersion", review.path("apiVersion").asString());
        reviewResponse.set("response", response);
        byte[] bytes = Json.bytes(reviewResponse);
        exchange.getResponseHeaders().set("Content-Type", "application/json");
        exchange.sendResponseHeaders(200, bytes.length);
        exchange.getResponseBody().write(bytes);
        exchange.close();
    }
}
