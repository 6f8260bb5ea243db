package io.davit.test.fault;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/** The open watches of an operator, which can be delayed and closed. */
final class OpenWatches {

    private static final int MAX_VERSION_LENGTH = 40;
    private static final Pattern RESOURCE_VERSION_PATTERN = Pattern.compile("\"resourceVersion\":\"(\\d{1,18})\"");

    /**
     * Identifies a watch's objects, also across reconnects.
     *
     * @param kind such as {@code apps/v1/Deployment}
     */
    record Scope(String kind, String path, String selectors) {}

    private static final class OpenWatch {
        final Scope scope;
        final Sinks.Empty<Void> closed = Sinks.empty();
        volatile long deliveredRevision;

        /** The end of the last chunk, because a resource version may be split across two. */
        private String tail = "";

        OpenWatch(Scope scope, long since) {
            this.scope = scope;
            this.deliveredRevision = since;
        }

        void recordDelivered(byte[] chunk) {
            String text = tail + new String(chunk, StandardCharsets.ISO_8859_1);
            tail = text.substring(Math.max(0, text.length() - MAX_VERSION_LENGTH));
            deliveredRevision = RESOURCE_VERSION_PATTERN
                    .matcher(text)
                    .results()
                    .mapToLong(match -> Long.parseLong(match.group(1)))
                    .reduce(deliveredRevision, Math::max);
        }
    }

    private final List<OpenWatch> watches = new CopyOnWriteArrayList<>();

    /** One entry per watch, because several may have the same scope. */
    private final List<Scope> expiredScopes = new ArrayList<>();

    private final Set<String> delayedKinds = new HashSet<>();
    private CompletableFuture<Void> resumed = new CompletableFuture<>();
    private boolean blocksNewWatches;
    private volatile boolean droppedSilently;

    /**
     * Returns a watch's events as the operator gets them.
     *
     * @param since the starting {@code resourceVersion}
     */
    Flux<byte[]> open(Scope scope, long since, Flux<byte[]> events) {
        OpenWatch watch = new OpenWatch(scope, since);
        watches.add(watch);
        if (droppedSilently) {
            closeAll();
        }
        return events.onErrorComplete()
                .concatMap(chunk -> delay(scope.kind(), chunk))
                .takeUntilOther(watch.closed.asMono())
                .doOnNext(watch::recordDelivered)
                .doFinally(any -> watches.remove(watch))
                .concatWith(Flux.defer(() -> droppedSilently ? Flux.never() : Flux.empty()));
    }

    private synchronized Mono<byte[]> delay(String kind, byte[] chunk) {
        return delayedKinds.contains(kind) ? Mono.fromFuture(resumed.thenApply(any -> chunk)) : Mono.just(chunk);
    }

    /** Returns whether all unfiltered watches of a kind have delivered the events up to this {@code resourceVersion}. */
    boolean allDeliveredUpTo(String kind, long revision) {
        return watches.stream()
                .filter(watch -> watch.scope.kind().equals(kind)
                        && watch.scope.selectors().isEmpty())
                .allMatch(watch -> watch.deliveredRevision >= revision);
    }

    /** Returns the last delivered {@code resourceVersion} of each watch, sorted. */
    long[] deliveredRevisions() {
        return watches.stream()
                .mapToLong(watch -> watch.deliveredRevision)
                .sorted()
                .toArray();
    }

    /** Holds back the events of this kind until {@link #resume}. */
    synchronized void delayEvents(String kind) {
        delayedKinds.add(kind);
    }

    void closeAll() {
        watches.forEach(watch -> watch.closed.tryEmitEmpty());
    }

    /** Closes all watches and blocks new ones until {@link #resume}. Each then gets 410 Gone. */
    void expire() {
        synchronized (this) {
            blocksNewWatches = true;
            watches.forEach(watch -> expiredScopes.add(watch.scope));
        }
        closeAll();
    }

    synchronized boolean isSuspended() {
        return blocksNewWatches || !delayedKinds.isEmpty();
    }

    /** Returns whether anything was suspended. */
    boolean resume() {
        CompletableFuture<Void> waiting;
        synchronized (this) {
            if (!isSuspended()) {
                return false;
            }
            delayedKinds.clear();
            blocksNewWatches = false;
            waiting = resumed;
            resumed = new CompletableFuture<>();
        }
        waiting.complete(null);
        return true;
    }

    /** Drops all watches without notifying the operator. */
    void dropSilently() {
        droppedSilently = true;
        closeAll();
    }

    /** The result completes when a watch may start. */
    synchronized CompletableFuture<Void> whenUnblocked() {
        return blocksNewWatches ? resumed : CompletableFuture.completedFuture(null);
    }

    /** Returns true once for each expired watch. */
    synchronized boolean takeExpiry(Scope scope) {
        return expiredScopes.remove(scope);
    }
}
