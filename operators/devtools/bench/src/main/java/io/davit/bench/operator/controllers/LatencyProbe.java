package io.davit.bench.operator.controllers;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Replaceable;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** A client that continuously reads and updates its own object, and records each request's latency. */
final class LatencyProbe implements AutoCloseable {

    private static final long INTERVAL_MILLIS = 2;

    private final KubernetesClient client;
    private final ConfigMap probeObject;
    private final Thread thread;
    private volatile boolean finished;
    private final List<Double> latenciesMillis = Collections.synchronizedList(new ArrayList<>());

    LatencyProbe(KubernetesClient client) {
        this.client = client;
        this.probeObject = new ConfigMapBuilder()
                .withNewMetadata()
                .withNamespace("default")
                .withName("bystander")
                .endMetadata()
                .build();
        this.thread = Thread.ofPlatform().daemon().name("bystander").start(this::run);
    }

    private void run() {
        client.resource(probeObject).createOr(Replaceable::update);
        try {
            for (int i = 0; !finished; i++) {
                String value = Integer.toString(i);
                measure(() -> client.resource(probeObject).get());
                measure(() -> client.resource(new ConfigMapBuilder(probeObject)
                                .addToData("value", value)
                                .build())
                        .update());
                Thread.sleep(INTERVAL_MILLIS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void measure(Runnable request) {
        long startTime = System.nanoTime();
        request.run();
        latenciesMillis.add((System.nanoTime() - startTime) / 1e6);
    }

    /** Returns the latency since the last call. */
    Latency drainLatency() {
        synchronized (latenciesMillis) {
            Latency latency = Latency.of(latenciesMillis);
            latenciesMillis.clear();
            return latency;
        }
    }

    @Override
    public void close() throws InterruptedException {
        finished = true;
        thread.join();
    }
}
