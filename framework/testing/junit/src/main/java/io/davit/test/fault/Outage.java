package io.davit.test.fault;

import io.davit.model.internal.ApiTransport;
import java.net.ConnectException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Sinks;

/** A transport that can end its watches and refuse all requests for a while. */
public final class Outage implements ApiTransport {

    private final ApiTransport delegate;
    private Sinks.Empty<Void> begun = Sinks.empty();
    private boolean active;

    /** Set once a request has been refused, and completed by the first watch after the outage. */
    private @Nullable CompletableFuture<Boolean> reconnected;

    public Outage(ApiTransport delegate) {
        this.delegate = delegate;
    }

    public void begin() {
        Sinks.Empty<Void> signal;
        synchronized (this) {
            active = true;
            signal = begun;
            begun = Sinks.empty();
        }
        signal.tryEmitEmpty();
    }

    /** Returns when a client that has noticed the outage watches again, or after the time that its backoff may take. */
    public void end(Duration maxBackoff) {
        CompletableFuture<Boolean> pending;
        synchronized (this) {
            pending = active ? reconnected : null;
            active = false;
        }
        if (pending != null) {
            pending.completeOnTimeout(false, maxBackoff.toMillis(), TimeUnit.MILLISECONDS)
                    .join();
        }
    }

    @Override
    public boolean serves(String path) {
        return delegate.serves(path);
    }

    @Override
    public CompletableFuture<Response> send(Request request) {
        Sinks.Empty<Void> next;
        synchronized (this) {
            if (active) {
                reconnected = reconnected == null || reconnected.isDone() ? new CompletableFuture<>() : reconnected;
                return CompletableFuture.failedFuture(new ConnectException("Connection refused (injected fault)"));
            }
            if (reconnected != null && request.isWatch()) {
                reconnected.complete(true);
            }
            next = begun;
        }
        return request.isWatch()
                ? delegate.send(request)
                        .thenApply(response -> Responses.withBody(
                                response, Responses.chunks(response).takeUntilOther(next.asMono())))
                : delegate.send(request);
    }
}
