package io.davit.hpa.prometheus;

import io.davit.hpa.decision.Sample;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;

/** A Prometheus sample with its labels. */
record PrometheusSeries(Map<String, String> labels, double value, Instant timestamp) {

    private static final Duration SAMPLE_WINDOW = Duration.ofMinutes(1);

    /** Returns whether the value is finite. */
    boolean isFinite() {
        return Double.isFinite(value);
    }

    String describeNonFinite() {
        return "the series " + new TreeMap<>(labels) + " is " + value;
    }

    Sample toSample() {
        return new Sample(Sample.toMilli(value), timestamp, SAMPLE_WINDOW);
    }
}
