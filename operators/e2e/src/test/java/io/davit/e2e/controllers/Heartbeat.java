package io.davit.e2e.controllers;

import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Changes an empty ReplicaSet again whenever its controller has observed the last change. Waiting is measured by these round trips, so a control plane that
 * lacks CPU time is not taken for a settled one.
 */
final class Heartbeat implements AutoCloseable {

    private static final String NAME = "heartbeat";
    private static final int PERIOD_MILLIS = 100;

    private final NamespaceCache namespace;
    private final ScheduledExecutorService scheduler = Executors.newSingleThreadScheduledExecutor();
    private int generation = 1;
    private long lastSentNanos = System.nanoTime();
    private volatile long lastConfirmedNanos = lastSentNanos;

    @SuppressWarnings("FutureReturnValueIgnored")
    Heartbeat(ApiServerClient server) {
        namespace = server.createNamespace(NAME);
        server.sendOrFail("POST", Kind.ReplicaSet.path(NAME), Json.parseFormatted("""
                {'metadata': {'name': '%s'}, 'spec': {'replicas': 0, 'selector': {'matchLabels': {'a': 'b'}},
                 'template': {'metadata': {'labels': {'a': 'b'}}, 'spec': {'containers': [{'name': 'app', 'image': 'app'}]}}}}
                """, NAME));
        scheduler.scheduleWithFixedDelay(this::sendHeartbeat, 0, PERIOD_MILLIS, TimeUnit.MILLISECONDS);
    }

    private void sendHeartbeat() {
        if (namespace.list(Kind.ReplicaSet).stream()
                .anyMatch(set -> set.at("/status/observedGeneration").asInt(0) == generation)) {
            lastConfirmedNanos = lastSentNanos;
            lastSentNanos = System.nanoTime();
            namespace.sendOrFail(
                    "PATCH",
                    Kind.ReplicaSet,
                    "/" + NAME,
                    Json.parseFormatted("{'spec': {'minReadySeconds': %d}}", generation++));
        }
    }

    /** When the last completed round trip began, on the scale of {@link System#nanoTime}. */
    long lastConfirmedNanos() {
        return lastConfirmedNanos;
    }

    @Override
    public void close() {
        scheduler.close();
    }
}
