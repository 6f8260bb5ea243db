package io.davit.webhook;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Records webhook metrics as controller-runtime does: {@code controller_runtime_webhook_latency_seconds} by webhook,
 * and also by verdict.
 */
final class WebhookMeters {

    private static final Duration[] LATENCY_BUCKETS = Stream.of(1, 2, 5, 10, 25, 50, 100, 250, 500, 1000, 2500, 10_000)
            .map(Duration::ofMillis)
            .toArray(Duration[]::new);

    private final MeterRegistry registry;
    private final Map<String, Timer> timers = new ConcurrentHashMap<>();

    /** The outcome of a request. */
    enum Verdict {
        ALLOWED("allowed"),
        DENIED("refused"),
        CONVERTED("converted"),
        FAILED("failed");

        private final String label;

        Verdict(String label) {
            this.label = label;
        }
    }

    WebhookMeters(MeterRegistry registry) {
        this.registry = registry;
    }

    /**
     * @param webhook its name, {@code convert} for a conversion, or {@code trial} for the connectivity check at startup
     */
    void recordLatency(String webhook, Verdict verdict, long nanos) {
        timers.computeIfAbsent(webhook + " " + verdict.label, any -> registerTimer(webhook, verdict))
                .record(nanos, TimeUnit.NANOSECONDS);
    }

    private Timer registerTimer(String webhook, Verdict verdict) {
        return Timer.builder("controller.runtime.webhook.latency")
                .description("Latency of webhook requests")
                .tag("webhook", webhook)
                .tag("verdict", verdict.label)
                .serviceLevelObjectives(LATENCY_BUCKETS)
                .register(registry);
    }
}
