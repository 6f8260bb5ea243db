package io.davit.bench;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** A closed-loop load generator: each client sends its next request as soon as it gets a response. */
final class ClosedLoopLoad {

    private ClosedLoopLoad() {}

    /**
     * Runs the clients for the given time. The first failure stops them all.
     *
     * @param request sends one request for the numbered client, and completes on the response
     */
    static LoadResult run(ProcessUsage usage, int clients, Duration time, IntFunction<Mono<?>> request) {
        ConcurrentLinkedQueue<List<Long>> latencies = new ConcurrentLinkedQueue<>();
        Duration cpuBefore = usage.cpuTime();
        long start = System.nanoTime();
        long deadline = start + time.toNanos();
        AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();
        Flux.range(0, clients)
                .flatMap(
                        client -> runClient(
                                () -> failure.get() == null && System.nanoTime() < deadline,
                                () -> request.apply(client),
                                latencies,
                                failure),
                        clients)
                .blockLast(time.plus(LoadTarget.TIMEOUT));
        rethrow(failure.get());
        Duration elapsed = Duration.ofNanos(System.nanoTime() - start);
        Duration cpu = usage.cpuTime().minus(cpuBefore);
        long[] nanos = latencies.stream()
                .flatMap(List::stream)
                .mapToLong(Long::longValue)
                .toArray();
        return new LoadResult(nanos.length, elapsed, cpu, nanos);
    }

    private static Mono<Void> runClient(
            BooleanSupplier shouldContinue,
            Supplier<Mono<?>> request,
            ConcurrentLinkedQueue<List<Long>> latencies,
            AtomicReference<@Nullable Throwable> failure) {
        List<Long> samples = new ArrayList<>();
        latencies.add(samples);
        return Mono.defer(() -> {
                    long sentAt = System.nanoTime();
                    return request.get().then(Mono.<Void>fromRunnable(() -> samples.add(System.nanoTime() - sentAt)));
                })
                .onErrorResume(thrown -> {
                    failure.compareAndSet(null, thrown);
                    return Mono.empty();
                })
                .repeat(shouldContinue)
                .then();
    }

    private static void rethrow(@Nullable Throwable failure) {
        switch (failure) {
            case null -> {}
            case BenchException exception -> throw exception;
            default -> throw new BenchException("a request failed: " + failure, failure);
        }
    }
}
