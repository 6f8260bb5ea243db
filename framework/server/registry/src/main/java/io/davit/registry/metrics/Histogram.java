package io.davit.registry.metrics;

import java.util.Arrays;

/**
 * A histogram. Values are recorded as integers and may be exported in a larger unit, such as nanoseconds as seconds.
 */
public final class Histogram extends Metric<Distribution> {

    private static final double NANOS_PER_SECOND = 1e9;

    private final double unitScale;
    private final double[] bounds;
    private final long[] scaledBounds;

    private Histogram(double unitScale, double[] bounds, String name, String help, String... labels) {
        super(name, help, labels);
        this.unitScale = unitScale;
        this.bounds = bounds;
        this.scaledBounds = Arrays.stream(bounds)
                .mapToLong(bound -> Math.round(bound * unitScale))
                .toArray();
    }

    /** Creates a histogram of durations, which are recorded in nanoseconds. The bounds are in seconds. */
    static Histogram ofSeconds(double[] bounds, String name, String help, String... labels) {
        return new Histogram(NANOS_PER_SECOND, bounds, name, help, labels);
    }

    /** Creates a histogram of integers, which are exported unscaled. */
    static Histogram ofUnscaledValues(double[] bounds, String name, String help, String... labels) {
        return new Histogram(1, bounds, name, help, labels);
    }

    /** Returns the upper bound of each bucket, in the exported unit. */
    public double[] bounds() {
        return bounds.clone();
    }

    /** Returns the sum of a series, in the exported unit. */
    public double sum(Distribution cell) {
        return cell.sum() / unitScale;
    }

    @Override
    Distribution newSeries() {
        return new Distribution(scaledBounds);
    }
}
