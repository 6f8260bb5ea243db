package io.davit.bench.operator.controllers;

import java.util.Collection;

/** Milliseconds that half of the requests took at most, and 99 of 100. */
record Latency(double median, double most) {

    static Latency of(Collection<Double> millis) {
        double[] sorted =
                millis.stream().mapToDouble(Double::doubleValue).sorted().toArray();
        return sorted.length == 0
                ? new Latency(Double.NaN, Double.NaN)
                : new Latency(sorted[sorted.length / 2], sorted[sorted.length * 99 / 100]);
    }
}
