package io.davit.admission.webhook;

import io.davit.admission.verdict.Result;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Counts and times evaluations by policy and outcome, with the same labels as kube-apiserver's policy metrics. */
final class PolicyMeters {

    private static final Duration[] DURATION_BUCKETS = Stream.of(100, 1_000, 5_000, 10_000, 100_000, 1_000_000)
            .map(micros -> Duration.ofNanos(micros * 1_000L))
            .toArray(Duration[]::new);

    private final MeterRegistry registry;
    private final Map<Series, Timer> timers = new ConcurrentHashMap<>();

    private record Series(String policy, Result.Outcome outcome) {}

    PolicyMeters(MeterRegistry registry) {
        this.registry = registry;
    }

    void recordEvaluation(Result result, Result.Outcome outcome) {
        timers.computeIfAbsent(new Series(result.policy(), outcome), this::registerTimer)
                .record(result.durationNanos(), TimeUnit.NANOSECONDS);
    }

    private Timer registerTimer(Series series) {
        return Timer.builder("davit.admission.policy.check.duration")
                .description("Policy evaluation time per request")
                .tag("policy", series.policy())
                .tag("enforcement_action", series.outcome().name().toLowerCase(Locale.ROOT))
                .serviceLevelObjectives(DURATION_BUCKETS)
                .register(registry);
    }
}
