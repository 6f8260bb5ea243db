package io.davit.admin.client;

import io.davit.operator.runtime.connection.Connections;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.http.AsyncBody;
import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpResponse.BodySubscriber;
import java.net.http.HttpResponse.BodySubscribers;
import java.net.http.HttpTimeoutException;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Flow;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Honors {@code proxy-url} and {@code tls-server-name}, with the HTTP client that operators use. */
final class Fabric8Transport implements Transport {

    private final HttpClient client;

    Fabric8Transport(Config connection) {
        connection.setRequestRetryBackoffLimit(0);
        connection.setUserAgent(null);
        this.client =
                Connections.httpClientFactory(connection).newBuilder(connection).build();
    }

    @Override
    public Response send(Request request) throws IOException, InterruptedException {
        HttpRequest.Builder builder =
                client.newHttpRequestBuilder().uri(request.url().toString());
        request.headers().forEach((name, values) -> values.forEach(value -> builder.header(name, value)));
        Body body = request.body();
        if (!request.method().equals("GET")) {
            Body sent = Objects.requireNonNullElse(body, new Body("application/json", ""));
            builder.method(request.method(), sent.contentType(), sent.content());
        }
        BodySubscriber<InputStream> stream = BodySubscribers.ofInputStream();
        try {
            HttpResponse<AsyncBody> response = client.consumeBytes(builder.build(), (bytes, _) -> stream.onNext(bytes))
                    .get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
            subscribeToBody(response.body(), stream);
            return new Response(
                    response.code(),
                    Objects.requireNonNullElse(response.header("Retry-After"), ""),
                    stream.getBody().toCompletableFuture().get());
        } catch (TimeoutException _) {
            throw new HttpTimeoutException("request timed out");
        } catch (ExecutionException e) {
            Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
            throw cause instanceof IOException failure ? failure : new IOException(cause.getMessage(), cause);
        }
    }

    /** Receives the next bytes only when the stream's reader asks for them. */
    private static void subscribeToBody(AsyncBody body, BodySubscriber<InputStream> stream) {
        stream.onSubscribe(new Flow.Subscription() {
            @Override
            public void request(long count) {
                for (long i = 0; i < count; i++) {
                    body.consume();
                }
            }

            @Override
            public void cancel() {
                body.cancel();
            }
        });
        var _ = body.done().whenComplete((_, failure) -> {
            if (failure == null) {
                stream.onComplete();
            } else {
                stream.onError(failure);
            }
        });
    }

    @Override
    public void close() {
        client.close();
    }
}
