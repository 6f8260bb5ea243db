package io.davit.apiserver.server;

import io.davit.apiserver.endpoint.GoAway;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.springframework.http.HttpMethod;
import org.springframework.http.server.reactive.HttpHandler;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.http.server.reactive.ServerHttpResponse;
import reactor.core.publisher.Mono;

/** Lets clients leave a port that is about to close. A client repeats a read that was cut off, but it cannot repeat a write. */
final class DrainingHandler implements HttpHandler {

    private final HttpHandler delegate;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition noWrites = lock.newCondition();
    private int runningWrites;
    private volatile boolean draining;

    DrainingHandler(HttpHandler delegate) {
        this.delegate = delegate;
    }

    @Override
    public Mono<Void> handle(ServerHttpRequest request, ServerHttpResponse response) {
        if (draining) {
            GoAway.send(response);
        }
        if (request.getMethod().equals(HttpMethod.GET)) {
            return delegate.handle(request, response);
        }
        return Mono.defer(() -> {
                    countWrites(1);
                    return delegate.handle(request, response);
                })
                .doFinally(signal -> countWrites(-1));
    }

    private void countWrites(int change) {
        lock.lock();
        try {
            runningWrites += change;
            if (runningWrites == 0) {
                noWrites.signalAll();
            }
        } finally {
            lock.unlock();
        }
    }

    /** Makes each further request the last one of its connection. */
    void drain() {
        draining = true;
    }

    void awaitWrites(Duration timeout) throws InterruptedException {
        lock.lock();
        try {
            long remaining = TimeUnit.NANOSECONDS.convert(timeout);
            while (runningWrites > 0 && remaining > 0) {
                remaining = noWrites.awaitNanos(remaining);
            }
        } finally {
            lock.unlock();
        }
    }
}
