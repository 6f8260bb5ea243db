package io.davit.bench.operator.autoscaling;

import io.davit.controllers.ControlPlane;
import io.davit.hpa.HpaController;
import io.davit.hpa.decision.HpaSettings;
import io.davit.operator.runtime.schedule.OperatorClock;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/** Benchmarks one HPA operator with many autoscalers under constantly changing load. */
public final class AutoscalingBench {

    private static final Duration SYNC_PERIOD = Duration.ofSeconds(15);
    private static final int MEASURED_SYNC_PERIODS = 3;
    private static final long TIMEOUT_NANOS = Duration.ofMinutes(2).toNanos();

    private AutoscalingBench() {}

    /**
     * Runs the benchmark in this JVM.
     *
     * @param progress receives a line for each sync period
     * @return the results as a table
     */
    public static String run(int autoscalers, PrintStream progress) throws IOException, InterruptedException {
        OperatorClock clock = new OperatorClock(Clock.systemUTC());
        try (StubApiServer api = new StubApiServer(autoscalers)) {
            Config config =
                    new ConfigBuilder(Config.empty()).withMasterUrl(api.url()).build();
            long before = usedHeapBytes();
            try (ControlPlane operator =
                    ControlPlane.start(config, List.of(new HpaController(HpaSettings.DEFAULT)), clock)) {
                awaitScalingDecisions(operator, api, autoscalers);
                long lists = api.requestCount("list metrics");
                double seconds = 0;
                for (int period = 1; period <= MEASURED_SYNC_PERIODS; period++) {
                    long startTime = System.nanoTime();
                    clock.advance(SYNC_PERIOD);
                    awaitScalingDecisions(operator, api, (long) autoscalers * (period + 1));
                    seconds = (System.nanoTime() - startTime) / 1e9;
                    progress.printf(Locale.ROOT, "  %,d autoscalers in %.1f s%n", autoscalers, seconds);
                }
                return formatRow("time to decide all (period: 15 s), s", seconds)
                        + formatRow(
                                "metrics list requests per period",
                                (api.requestCount("list metrics") - lists) / (double) MEASURED_SYNC_PERIODS)
                        + formatRow("pod list requests in total", api.requestCount("list pods"))
                        + formatRow(
                                "memory per autoscaler with 3 pods, KB",
                                (usedHeapBytes() - before) / 1024.0 / autoscalers);
            }
        }
    }

    private static void awaitScalingDecisions(ControlPlane operator, StubApiServer api, long decisionCount)
            throws InterruptedException {
        long startTime = System.nanoTime();
        while (api.requestCount("get scale") < decisionCount || !operator.isIdle()) {
            if (System.nanoTime() - startTime > TIMEOUT_NANOS) {
                throw new IllegalStateException("only %d of %d decisions were made in two minutes"
                        .formatted(api.requestCount("get scale"), decisionCount));
            }
            Thread.sleep(20);
        }
    }

    private static long usedHeapBytes() {
        System.gc();
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }

    private static String formatRow(String title, double value) {
        return String.format(Locale.ROOT, "%-45s %,8.1f%n", title, value);
    }
}
