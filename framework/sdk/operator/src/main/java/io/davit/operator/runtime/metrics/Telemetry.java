package io.davit.operator.runtime.metrics;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import io.micrometer.observation.ObservationRegistry;

/**
 * Where the operators of a cluster report to.
 *
 * @param tags of every meter; with several clusters, which one it is about
 */
public record Telemetry(ObservationRegistry observations, MeterRegistry meters, Tags tags) {

    public Telemetry(ObservationRegistry observations, MeterRegistry meters) {
        this(observations, meters, Tags.empty());
    }

    /** Nobody wants to know. */
    public static Telemetry none() {
        return new Telemetry(ObservationRegistry.NOOP, new CompositeMeterRegistry());
    }

    /** For one of several clusters. */
    public Telemetry of(String cluster) {
        return new Telemetry(observations, meters, tags.and("cluster", cluster));
    }
}
