package io.davit.apiserver.local;

import io.davit.model.internal.ApiTransport;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.reactivestreams.Publisher;
import org.springframework.core.io.buffer.DataBuffer;
import org.springframework.core.io.buffer.DefaultDataBufferFactory;
import org.springframework.http.HttpStatus;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.server.reactive.AbstractServerHttpResponse;
import org.springframework.util.LinkedCaseInsensitiveMap;
import reactor.adapter.JdkFlowAdapter;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Delivers the response to a client in the same process. The body is produced on demand. */
public final class LocalResponse extends AbstractServerHttpResponse {

    private final CompletableFuture<ApiTransport.Response> resultFuture;

    /** @param resultFuture completed as soon as the status and the headers are known */
    public LocalResponse(CompletableFuture<ApiTransport.Response> resultFuture) {
        super(DefaultDataBufferFactory.sharedInstance);
        this.resultFuture = resultFuture;
    }

    /** Sends the status and headers immediately. Completes when the client has consumed or cancelled the body. */
    public Mono<Void> send(Publisher<byte[]> body) {
        return Mono.create(sink -> {
            Map<String, List<String>> headers = new LinkedCaseInsensitiveMap<>(Locale.ROOT);
            getHeaders().forEach(headers::put);
            HttpStatusCode code = getStatusCode();
            ApiTransport.Response head = new ApiTransport.Response(
                    code == null ? HttpStatus.OK.value() : code.value(),
                    headers,
                    JdkFlowAdapter.publisherToFlowPublisher(Flux.from(body)
                            .doOnError(sink::error)
                            .doOnComplete(sink::success)
                            .doOnCancel(sink::success)));
            if (!resultFuture.complete(head)) {
                sink.success();
            }
        });
    }

    /** Returns whether the response has started or the client has stopped waiting. */
    @Override
    public boolean isCommitted() {
        return resultFuture.isDone();
    }

    @Override
    public Mono<Void> setComplete() {
        return send(Flux.empty());
    }

    @Override
    protected Mono<Void> writeWithInternal(Publisher<? extends DataBuffer> body) {
        return send(Flux.from(body).map(LocalResponse::toBytes));
    }

    @Override
    protected Mono<Void> writeAndFlushWithInternal(Publisher<? extends Publisher<? extends DataBuffer>> body) {
        return writeWithInternal(Flux.concat(body));
    }

    private static byte[] toBytes(DataBuffer buffer) {
        byte[] bytes = new byte[buffer.readableByteCount()];
        buffer.read(bytes);
        return bytes;
    }

    @Override
    protected void applyStatusCode() {
        // send() reads it
    }

    @Override
    protected void applyHeaders() {
        // send() reads them
    }

    @Override
    protected void applyCookies() {
        // the API sets none
    }

    @Override
    @SuppressWarnings("TypeParameterUnusedInFormals") // Spring's signature
    public <T> T getNativeResponse() {
        throw new IllegalStateException("a local response has no connection");
    }
}
