package io.davit.hpa.prometheus;

import io.davit.hpa.decision.Sample;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;

/** A Prometheus sample with its labels. */
record PrometheusSeries(Map<String, String> labels, double value, Instant at) {

    private static final Duration WINDOW = Duration.ofMinutes(1);

    private static final String NAME = "__name__";

    /** Returns whether this is a raw sample, which may be stale, rather than a computed value. */
    boolean isStored() {
        return labels.containsKey(NAME);
    }

    Map<String, String> withoutName() {
        Map<String, String> others = new HashMap<>(labels);
        others.remove(NAME);
        return others;
    }

    PrometheusSeries at(Instant time) {
        return new PrometheusSeries(labels, value, time);
    }

    /** Returns whether the value is finite. */
    boolean isNumber() {
        return Double.isFinite(value);
    }

    Sample sample() {
        return new Sample(Math.round(value * 1000), at, WINDOW);
    }
}
