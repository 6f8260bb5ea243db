package io.davit.apiserver;

import io.davit.apiserver.security.StaticToken;
import io.davit.pki.ClientTls;
import io.davit.pki.HostNames;
import io.davit.pki.Keyring;
import io.davit.registry.request.Caller;
import io.davit.storage.Store;
import io.davit.storage.memory.MemoryStore;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Clock;
import java.util.List;
import java.util.function.UnaryOperator;
import javax.net.ssl.SSLContext;

/**
 * An in-memory API server with an administrator ({@code admin-token}), a user without permissions
 * ({@code alice-token}), and clients that trust its certificate.
 */
final class TestApiServer implements AutoCloseable {

    static final String ADMIN_TOKEN = "admin-token";
    static final String ALICE_TOKEN = "alice-token";

    private final Store store = MemoryStore.create();
    private final Keyring keyring = Keyring.inMemory(HostNames.ofApiServer("10.0.0.1"), Clock.systemUTC());
    private final DavitServer server;
    private final SSLContext sslContext;
    private final HttpClient client;

    private TestApiServer(UnaryOperator<DavitServerOptions> customizer) {
        sslContext = ClientTls.trusting(List.of(keyring.authority()), null);
        client = HttpClient.newBuilder().sslContext(sslContext).build();
        server = DavitServer.start(customizer.apply(DavitServerOptions.of(store, keyring)
                .withTokens(List.of(
                        new StaticToken(ADMIN_TOKEN, Caller.of("admin", "system:masters")),
                        new StaticToken(ALICE_TOKEN, Caller.of("alice"))))));
    }

    static TestApiServer start() {
        return start(options -> options);
    }

    /** @param customizer further options */
    static TestApiServer start(UnaryOperator<DavitServerOptions> customizer) {
        return new TestApiServer(customizer);
    }

    Store store() {
        return store;
    }

    Keyring keyring() {
        return keyring;
    }

    SSLContext sslContext() {
        return sslContext;
    }

    HttpClient client() {
        return client;
    }

    int port() {
        return server.port();
    }

    /** Builds a request with a bearer token, or without one if the token is empty. */
    HttpRequest.Builder newRequest(String path, String token) {
        HttpRequest.Builder request = HttpRequest.newBuilder(server.url().resolve(path));
        return token.isEmpty() ? request : request.header("Authorization", "Bearer " + token);
    }

    HttpResponse<String> send(HttpRequest request) throws IOException, InterruptedException {
        return client.send(request, HttpResponse.BodyHandlers.ofString());
    }

    /** Sends JSON, or nothing when the body is empty. */
    HttpResponse<String> send(String method, String path, String body, String token)
            throws IOException, InterruptedException {
        return send(newRequest(path, token)
                .method(
                        method,
                        body.isEmpty()
                                ? HttpRequest.BodyPublishers.noBody()
                                : HttpRequest.BodyPublishers.ofString(body))
                .header("Content-Type", "application/json")
                .build());
    }

    @Override
    public void close() {
        client.close();
        server.close();
        store.close();
    }
}
