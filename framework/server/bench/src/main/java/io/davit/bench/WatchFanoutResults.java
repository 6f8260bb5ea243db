package io.davit.bench;

/** Converts a fan-out result to measurements. */
final class WatchFanoutResults {

    private WatchFanoutResults() {}

    static void addTo(BenchResults results, WatchFanoutBench.Result result) {
        results.put(Measurement.WATCH_LATENCY, result.eventLatency().percentileMillis(0.5));
        results.put(Measurement.WATCH_LATENCY_P99, result.eventLatency().percentileMillis(0.99));
        results.put(Measurement.WATCH_LOST_EVENTS, result.expectedDeliveryCount() - result.deliveryCount());
        if (!result.eventLatency().cpuTime().isZero()) {
            results.put(Measurement.WATCH_CPU, result.cpuMicrosPerDelivery());
            results.put(Measurement.WATCH_MEMORY, result.bytesPerConnection() / 1e3);
        }
    }
}
