package io.davit.app.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;

/**
 * A registry on 127.0.0.1:5000 of a {@link TestMachine}, with its images under any tag. Those under {@code private/} need the user {@code jane} with the
 * password {@code secret}.
 */
public final class RegistryMock {

    private static final String EXPECTED_AUTHORIZATION =
            "Basic " + Base64.getEncoder().encodeToString("jane:secret".getBytes(UTF_8));

    private RegistryMock() {}

    /** @param arguments the directory of the images */
    public static void main(String[] arguments) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 5000), 0);
        server.createContext("/v2/", exchange -> respond(exchange, Path.of(arguments[0])));
        server.start();
        System.out.println("listening");
    }

    /** For {@code /v2/OWNER/IMAGE/manifests/TAG} and {@code /v2/OWNER/IMAGE/blobs/DIGEST}. */
    private static void respond(HttpExchange exchange, Path images) throws IOException {
        try (exchange) {
            String[] path = exchange.getRequestURI().getPath().split("/");
            if (path[2].equals("private")
                    && !EXPECTED_AUTHORIZATION.equals(
                            exchange.getRequestHeaders().getFirst("Authorization"))) {
                exchange.getResponseHeaders().add("WWW-Authenticate", "Basic realm=\"test\"");
                exchange.sendResponseHeaders(401, -1);
                return;
            }
            Path file = images.resolve(
                    path[4].equals("manifests")
                            ? path[3] + ".manifest"
                            : path[3] + "/blobs/" + path[5].replace(':', '/'));
            if (!Files.exists(file)) {
                exchange.sendResponseHeaders(404, -1);
                return;
            }
            exchange.getResponseHeaders().add("Content-Type", "application/vnd.oci.image.manifest.v1+json");
            exchange.sendResponseHeaders(200, exchange.getRequestMethod().equals("HEAD") ? -1 : Files.size(file));
            if (exchange.getRequestMethod().equals("GET")) {
                Files.copy(file, exchange.getResponseBody());
            }
        }
    }
}
