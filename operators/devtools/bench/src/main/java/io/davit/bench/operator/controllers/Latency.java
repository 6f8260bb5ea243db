package io.davit.bench.operator.controllers;

import java.util.Collection;

/** The median and 99th percentile request latency, in milliseconds. */
record Latency(double medianMillis, double p99Millis) {

    static Latency of(Collection<Double> millis) {
        double[] sorted =
                millis.stream().mapToDouble(Double::doubleValue).sorted().toArray();
        return sorted.length == 0
                ? new Latency(Double.NaN, Double.NaN)
                : new Latency(sorted[sorted.length / 2], sorted[sorted.length * 99 / 100]);
    }
}
