package io.davit.bench;

import io.davit.pki.Credential;
import io.davit.pki.HostNames;
import io.davit.pki.Keyring;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLException;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.netty.DisposableServer;
import reactor.netty.http.server.HttpServer;
import reactor.netty.http.server.HttpServerRequest;
import reactor.netty.http.server.HttpServerResponse;

/**
 * The HTTP and TLS baseline: a plain Reactor Netty server that sends the same bytes without doing any work.
 *
 * <p>{@code GET /bytes/N} returns N bytes, a POST echoes its body, and a POST to {@code /events} is broadcast to all
 * readers of {@code /watch}. {@code /review} is an admission webhook. A bearer token is required but not verified.
 */
public final class BaselineServer {

    /** Longer responses are sent in chunks. */
    private static final int CHUNK_SIZE = 256 * 1024;

    private static final byte[] FILLER_CHUNK = fillerBytes(CHUNK_SIZE);

    private final Map<Integer, byte[]> bodiesBySize = new ConcurrentHashMap<>();
    private final Sinks.Many<byte[]> eventSink = Sinks.many().multicast().directAllOrNothing();

    BaselineServer() {}

    /** Serves until standard input is closed. Writes the certificate to trust to the file in the first argument. */
    public static void main(String... arguments) throws IOException {
        Keyring keyring = Keyring.inMemory(HostNames.of(List.of("localhost", "127.0.0.1")), Clock.systemUTC());
        Files.writeString(
                Path.of(arguments[0]),
                new Credential(keyring.serving().key(), List.<X509Certificate>of(keyring.authority()))
                        .certificatePem());
        DisposableServer server = new BaselineServer().start(keyring.serving());
        System.out.println("ready at https://127.0.0.1:" + server.port());
        System.out.flush();
        System.in.transferTo(OutputStream.nullOutputStream());
        server.disposeNow();
    }

    DisposableServer start(Credential serving) {
        SslContext tls = createSslContext(serving);
        return HttpServer.create()
                .host("127.0.0.1")
                .port(0)
                .secure(spec -> spec.sslContext(tls))
                .route(routes -> routes.get("/bytes/{size}", this::serveBytes)
                        .get("/watch", this::serveWatch)
                        .post("/events", this::publishEvent)
                        .post("/review", ReviewServer::allow)
                        .post("/echo/review", ReviewServer::allow)
                        .post(
                                "/echo",
                                (request, response) -> response.status(201)
                                        .send(request.receive().aggregate().retain())))
                .bindNow();
    }

    private Mono<Void> serveBytes(HttpServerRequest request, HttpServerResponse response) {
        long length = Long.parseLong(String.valueOf(request.param("size")));
        response.header(HttpHeaderNames.CONTENT_TYPE, "application/json")
                .header(HttpHeaderNames.CONTENT_LENGTH, String.valueOf(length));
        if (length > CHUNK_SIZE) {
            return response.send(generateChunks(length)).then();
        }
        byte[] body = bodiesBySize.computeIfAbsent((int) length, BaselineServer::fillerBytes);
        return response.sendObject(Unpooled.wrappedBuffer(body)).then();
    }

    private static Flux<ByteBuf> generateChunks(long length) {
        return Flux.generate(() -> length, (left, sink) -> {
            int next = (int) Math.min(left, CHUNK_SIZE);
            sink.next(Unpooled.wrappedBuffer(FILLER_CHUNK, 0, next));
            if (next == left) {
                sink.complete();
            }
            return left - next;
        });
    }

    private Mono<Void> serveWatch(HttpServerRequest request, HttpServerResponse response) {
        return response.header(HttpHeaderNames.TRANSFER_ENCODING, HttpHeaderValues.CHUNKED)
                .send(
                        Flux.concat(
                                        Mono.just(new byte[] {' '}),
                                        eventSink.asFlux().onBackpressureBuffer(10_000))
                                .map(Unpooled::wrappedBuffer),
                        each -> true)
                .then();
    }

    private Mono<Void> publishEvent(HttpServerRequest request, HttpServerResponse response) {
        return request.receive()
                .aggregate()
                .asByteArray()
                .doOnNext(body -> eventSink.emitNext(body, Sinks.EmitFailureHandler.FAIL_FAST))
                .then(response.status(201).send());
    }

    private static byte[] fillerBytes(int size) {
        byte[] body = new byte[size];
        Arrays.fill(body, (byte) 'x');
        return body;
    }

    static SslContext createSslContext(Credential serving) {
        try {
            return SslContextBuilder.forServer(serving.key(), serving.chain())
                    .sslProvider(SslProvider.JDK)
                    .build();
        } catch (SSLException e) {
            throw new BenchException("cannot set up TLS: " + e.getMessage(), e);
        }
    }
}
