package io.davit.admission.application;

import io.davit.admission.verdict.ActivePolicies;
import io.davit.admission.verdict.PolicyException;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.util.Map;
import java.util.stream.Collectors;

/** Publishes the expiry time of each active exception. */
final class ExceptionMeters {

    private final ActivePolicies policies;
    private final MultiGauge gauges;
    private volatile Map<String, Long> expiryEpochSecondsByName = Map.of();

    ExceptionMeters(ActivePolicies policies, MeterRegistry meters) {
        this.policies = policies;
        this.gauges = MultiGauge.builder("davit.admission.exception.end.timestamp")
                .description("Expiry time of a policy exception")
                .baseUnit("seconds")
                .register(meters);
    }

    synchronized void update() {
        expiryEpochSecondsByName = policies.get().exceptions().stream()
                .collect(Collectors.toMap(
                        PolicyException::name, each -> each.expiresAt().getEpochSecond(), Math::min));
        gauges.register(expiryEpochSecondsByName.keySet().stream()
                .<MultiGauge.Row<?>>map(name -> MultiGauge.Row.of(
                        Tags.of("exception", name), () -> expiryEpochSecondsByName.getOrDefault(name, 0L)))
                .toList());
    }
}
