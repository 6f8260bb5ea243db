package io.davit.admin.client;

import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** Connects to the server's URL with the JDK's client. */
final class JdkTransport implements Transport {

    private final HttpClient client;

    /** @param tls null for plain HTTP */
    JdkTransport(@Nullable SSLContext tls) {
        HttpClient.Builder builder = HttpClient.newBuilder().connectTimeout(TIMEOUT);
        this.client = (tls == null ? builder : builder.sslContext(tls)).build();
    }

    @Override
    public Response send(Request request) throws IOException, InterruptedException {
        HttpRequest.Builder builder = HttpRequest.newBuilder(request.url()).timeout(TIMEOUT);
        request.headers().forEach((name, values) -> values.forEach(value -> builder.header(name, value)));
        Body body = request.body();
        if (body != null) {
            builder.header("Content-Type", body.contentType())
                    .method(request.method(), BodyPublishers.ofString(body.content()));
        } else if (!request.method().equals("GET")) {
            builder.method(request.method(), BodyPublishers.noBody());
        }
        HttpResponse<InputStream> response = client.send(builder.build(), BodyHandlers.ofInputStream());
        return new Response(
                response.statusCode(),
                response.headers().firstValue("Retry-After").orElse(""),
                response.body());
    }

    @Override
    public void close() {
        // close() would wait for the end of a stream that its reader has abandoned.
        client.shutdownNow();
    }
}
