package io.davit.bench.operator;

import io.davit.model.internal.Benchmarks;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.Watcher;
import io.fabric8.kubernetes.client.WatcherException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** One benchmark run of an operator, in its own namespace. */
final class BenchmarkRound {

    private static final int LATENCY_SAMPLE_COUNT = 50;
    private static final long TIMEOUT_MINUTES = 10;

    private final Config config;
    private final String namespace;
    private final int resourceCount;

    BenchmarkRound(Config config, String namespace, int resourceCount) {
        this.config = config;
        this.namespace = namespace;
        this.resourceCount = resourceCount;
    }

    Result run(BenchmarkedOperator operator) throws Exception {
        try (KubernetesClient client =
                new KubernetesClientBuilder().withConfig(config).build()) {
            client.resource(new NamespaceBuilder()
                            .withNewMetadata()
                            .withName(namespace)
                            .endMetadata()
                            .build())
                    .create();
            IntStream.range(0, resourceCount)
                    .parallel()
                    .forEach(number ->
                            client.resource(newParcel(number, "first")).create());
            Set<String> ready = ConcurrentHashMap.newKeySet();
            CountDownLatch all = new CountDownLatch(1);
            long before = liveHeapBytes();
            try (var _ = client.resources(Parcel.class)
                    .inNamespace(namespace)
                    .watch(new ChangeHandler<Parcel>(parcel -> {
                        if (parcel.isReady()
                                && ready.add(parcel.getMetadata().getName())
                                && ready.size() == resourceCount) {
                            all.countDown();
                        }
                    }))) {
                long startTime = System.nanoTime();
                try (AutoCloseable _ = operator.start(config, namespace)) {
                    if (!all.await(TIMEOUT_MINUTES, TimeUnit.MINUTES)) {
                        throw new IllegalStateException("%s: only %d of %d are ready after %d minutes"
                                .formatted(operator, ready.size(), resourceCount, TIMEOUT_MINUTES));
                    }
                    double seconds = (System.nanoTime() - startTime) / 1e9;
                    double latencyMillis = measureMedianLatencyMillis(client);
                    double bytes = (liveHeapBytes() - before) / (2.0 * resourceCount);
                    return new Result(resourceCount / seconds, latencyMillis, bytes);
                }
            }
        }
    }

    /** Returns the median time from an update's response until the dependent's update is observed. */
    private double measureMedianLatencyMillis(KubernetesClient client) throws InterruptedException {
        double[] millis = new double[LATENCY_SAMPLE_COUNT];
        for (int i = 0; i < LATENCY_SAMPLE_COUNT; i++) {
            Parcel changed = newParcel(i % resourceCount, "change-" + i);
            CountDownLatch observed = new CountDownLatch(1);
            try (var _ = client.configMaps()
                    .inNamespace(namespace)
                    .withName(changed.getMetadata().getName())
                    .watch(new ChangeHandler<ConfigMap>(map -> {
                        if (changed.getSpec().address().equals(map.getData().get("address"))) {
                            observed.countDown();
                        }
                    }))) {
                long startTime = System.nanoTime();
                client.resource(changed).update();
                if (!observed.await(TIMEOUT_MINUTES, TimeUnit.MINUTES)) {
                    throw new IllegalStateException("a change was not reconciled");
                }
                millis[i] = (System.nanoTime() - startTime) / 1e6;
            }
        }
        return Benchmarks.median(millis);
    }

    private Parcel newParcel(int number, String address) {
        Parcel parcel = new Parcel();
        parcel.getMetadata().setNamespace(namespace);
        parcel.getMetadata().setName("parcel-" + number);
        parcel.setSpec(new Parcel.Spec(address));
        return parcel;
    }

    @SuppressWarnings("CallToSystemGC") // measures the live heap
    private static long liveHeapBytes() throws InterruptedException {
        Runtime runtime = Runtime.getRuntime();
        long min = Long.MAX_VALUE;
        for (int i = 0; i < 3; i++) {
            System.gc();
            Thread.sleep(50);
            min = Math.min(min, runtime.totalMemory() - runtime.freeMemory());
        }
        return min;
    }

    private record ChangeHandler<T>(java.util.function.Consumer<T> onChange) implements Watcher<T> {

        @Override
        public void eventReceived(Action action, T object) {
            if (action == Action.ADDED || action == Action.MODIFIED) {
                onChange.accept(object);
            }
        }

        @Override
        public void onClose(WatcherException problem) {
            // The latch then times out and reports the failure.
        }
    }
}
