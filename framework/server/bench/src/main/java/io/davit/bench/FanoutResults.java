package io.davit.bench;

/** Converts a fan-out result to figures. */
final class FanoutResults {

    private FanoutResults() {}

    static void put(BenchResults figures, Fanout.Result result) {
        figures.put(Measurement.WATCH_LAST, result.eventLatency().percentile(0.5));
        figures.put(Measurement.WATCH_LAST_P99, result.eventLatency().percentile(0.99));
        figures.put(Measurement.WATCH_LOST, result.expected() - result.delivered());
        if (!result.eventLatency().cpu().isZero()) {
            figures.put(Measurement.WATCH_CPU, result.cpuMicrosPerDelivery());
            figures.put(Measurement.WATCH_MEMORY, result.connectionBytes() / 1e3);
        }
    }
}
