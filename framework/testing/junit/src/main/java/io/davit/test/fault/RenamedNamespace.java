package io.davit.test.fault;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.davit.model.internal.ApiTransport;
import java.util.concurrent.CompletableFuture;

/**
 * Shows a namespace under the name of another one, as if it were in another cluster. Both names must have the same length,
 * and the server must send each watch event in one piece.
 */
public record RenamedNamespace(ApiTransport server, String stored, String shown) implements ApiTransport {

    @Override
    public boolean serves(String path) {
        return server.serves(path);
    }

    @Override
    public CompletableFuture<Response> send(Request request) {
        Request renamed = new Request(
                request.method(),
                request.target().replace(shown, stored),
                request.headers(),
                replace(request.body(), shown, stored),
                request.watchExecutor());
        return server.send(renamed)
                .thenApply(response -> Responses.withBody(
                        response, Responses.chunks(response).map(chunk -> replace(chunk, stored, shown))));
    }

    private static byte[] replace(byte[] bytes, String from, String to) {
        return new String(bytes, ISO_8859_1).replace(from, to).getBytes(ISO_8859_1);
    }
}
