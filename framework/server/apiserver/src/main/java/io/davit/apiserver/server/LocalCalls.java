package io.davit.apiserver.server;

import io.davit.apiserver.endpoint.ApiRequest;
import io.davit.apiserver.local.LocalRequest;
import io.davit.apiserver.local.LocalResponse;
import io.davit.model.internal.ApiTransport;
import io.netty.channel.EventLoopGroup;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.http.server.reactive.HttpHandler;
import reactor.core.Disposable;

/**
 * The transport for in-process clients. It skips only TLS and HTTP: authentication, audit, priority and fairness,
 * authorization and admission apply as to any request.
 */
public final class LocalCalls implements ApiTransport, AutoCloseable {

    private final HttpHandler handler;
    private final Predicate<String> proxiedPaths;
    private final EventLoopGroup eventLoops;
    private volatile boolean closed;

    /**
     * @param proxiedPaths tests whether a path is proxied to another server, a node or a pod
     */
    public LocalCalls(HttpHandler handler, Predicate<String> proxiedPaths, EventLoopGroup eventLoops) {
        this.handler = handler;
        this.proxiedPaths = proxiedPaths;
        this.eventLoops = eventLoops;
    }

    @Override
    public boolean serves(String path) {
        return !proxiedPaths.test(path);
    }

    @Override
    public CompletableFuture<Response> send(Request request) {
        if (closed) {
            return CompletableFuture.failedFuture(new IOException("the server has stopped"));
        }
        HttpHeaders headers = new HttpHeaders();
        request.headers().forEach(headers::addAll);
        headers.set(ApiRequest.RAW_REQUEST_URI_HEADER, request.target());
        CompletableFuture<Response> response = new CompletableFuture<>();
        Disposable subscription = handler.handle(
                        new LocalRequest(
                                HttpMethod.valueOf(request.method()),
                                headers,
                                request.body(),
                                eventLoops.next(),
                                request.watchExecutor()),
                        new LocalResponse(response))
                .subscribe(null, response::completeExceptionally, () -> {
                    if (!response.isDone()) {
                        response.completeExceptionally(new IOException("the request ended without a response"));
                    }
                });
        var unused = response.whenComplete((result, failure) -> {
            if (failure != null) {
                subscription.dispose();
            }
        });
        return response;
    }

    @Override
    public void close() {
        closed = true;
    }
}
