package io.davit.bench;

import io.davit.pki.HostNames;
import io.davit.pki.Keyring;
import io.netty.handler.ssl.SslContext;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.List;
import reactor.core.publisher.Mono;
import reactor.netty.DisposableServer;
import reactor.netty.http.server.HttpServer;
import reactor.netty.http.server.HttpServerRequest;
import reactor.netty.http.server.HttpServerResponse;

/** An admission webhook that immediately allows everything. {@code /echo} responds in the same way, with status 201. */
final class ReviewServer implements AutoCloseable {

    private static final String UID_PREFIX = "\"uid\":\"";

    private final Keyring keyring = Keyring.inMemory(HostNames.of(List.of("127.0.0.1")), Clock.systemUTC());
    private final DisposableServer server;

    ReviewServer() {
        SslContext tls = BaselineServer.createSslContext(keyring.serving());
        server = HttpServer.create()
                .host("127.0.0.1")
                .port(0)
                .secure(spec -> spec.sslContext(tls))
                .handle(ReviewServer::allow)
                .bindNow();
    }

    static Mono<Void> allow(HttpServerRequest request, HttpServerResponse response) {
        return response.status(request.uri().startsWith("/echo") ? 201 : 200)
                .header("Content-Type", "application/json")
                .sendByteArray(request.receive().aggregate().asByteArray().map(ReviewServer::buildAllowedResponse))
                .then();
    }

    /** The uid of the request comes first in a review. */
    private static byte[] buildAllowedResponse(byte[] review) {
        String text = new String(review, 0, Math.min(review.length, 500), StandardCharsets.UTF_8);
        int start = text.indexOf(UID_PREFIX) + UID_PREFIX.length();
        String uid = text.substring(start, text.indexOf('"', start));
        return ("{\"apiVersion\":\"admission.k8s.io/v1\",\"kind\":\"AdmissionReview\",\"response\":{\"uid\":\"" + uid
                        + "\",\"allowed\":true}}")
                .getBytes(StandardCharsets.UTF_8);
    }

    String url() {
        return "https://127.0.0.1:" + server.port();
    }

    @Override
    public void close() {
        server.disposeNow();
    }
}
