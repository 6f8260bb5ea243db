package io.davit.operator.runtime.metrics;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import io.micrometer.observation.ObservationRegistry;

/**
 * The metric and observation registries of a cluster's operators.
 *
 * @param tags added to every meter; they identify the cluster if there are several
 */
public record Telemetry(ObservationRegistry observations, MeterRegistry meters, Tags tags) {

    public Telemetry(ObservationRegistry observations, MeterRegistry meters) {
        this(observations, meters, Tags.empty());
    }

    /** Returns an instance that records nothing. */
    public static Telemetry none() {
        return new Telemetry(ObservationRegistry.NOOP, new CompositeMeterRegistry());
    }

    /** Returns a copy tagged with the cluster's name. */
    public Telemetry of(String cluster) {
        return new Telemetry(observations, meters, tags.and("cluster", cluster));
    }
}
