package io.davit.apiserver.local;

import io.davit.model.internal.Loopback;
import io.netty.channel.EventLoop;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.springframework.core.io.buffer.DataBuffer;
import org.springframework.core.io.buffer.DefaultDataBufferFactory;
import org.springframework.http.HttpCookie;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.http.server.reactive.AbstractServerHttpRequest;
import org.springframework.http.server.reactive.SslInfo;
import org.springframework.util.LinkedMultiValueMap;
import org.springframework.util.MultiValueMap;
import reactor.core.publisher.Flux;

/**
 * A request from a client in the same process. It has no client certificate, and is audited with the loopback address.
 */
public final class LocalRequest extends AbstractServerHttpRequest {

    /** The real target is in a header, as for requests from the network. */
    private static final URI ROOT_URI = URI.create("/");

    private static final InetSocketAddress LOOPBACK_ADDRESS = Loopback.ipv4(0);

    private final byte[] body;
    private final EventLoop eventLoop;
    private final @Nullable Executor watchExecutor;

    public LocalRequest(
            HttpMethod method,
            HttpHeaders headers,
            byte[] body,
            EventLoop eventLoop,
            @Nullable Executor watchExecutor) {
        super(method, ROOT_URI, null, headers);
        this.body = body;
        this.eventLoop = eventLoop;
        this.watchExecutor = watchExecutor;
    }

    /** Returns the executor on which the client wants the events of a watch, if it has named one. */
    public @Nullable Executor watchExecutor() {
        return watchExecutor;
    }

    public byte[] bodyBytes() {
        return body;
    }

    /** Returns the event loop on which the request resumes after waiting, for example for a seat. */
    public EventLoop eventLoop() {
        return eventLoop;
    }

    @Override
    public Flux<DataBuffer> getBody() {
        return Flux.just(DefaultDataBufferFactory.sharedInstance.wrap(body));
    }

    @Override
    public InetSocketAddress getRemoteAddress() {
        return LOOPBACK_ADDRESS;
    }

    @Override
    protected MultiValueMap<String, HttpCookie> initCookies() {
        return new LinkedMultiValueMap<>();
    }

    @Override
    protected @Nullable SslInfo initSslInfo() {
        return null;
    }

    @Override
    @SuppressWarnings("TypeParameterUnusedInFormals") // Spring's signature
    public <T> T getNativeRequest() {
        throw new IllegalStateException("a local request has no connection");
    }
}
