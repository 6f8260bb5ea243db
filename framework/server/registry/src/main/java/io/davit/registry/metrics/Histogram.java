package io.davit.registry.metrics;

import java.util.Arrays;

/** Sorts values into buckets. They are added as whole numbers and shown in a larger unit: nanoseconds as seconds. */
public final class Histogram extends Metric<Distribution> {

    private static final double SECOND = 1e9;

    private final double unit;
    private final double[] bounds;
    private final long[] wholeBounds;

    private Histogram(double unit, double[] bounds, String name, String help, String... labels) {
        super(name, help, labels);
        this.unit = unit;
        this.bounds = bounds;
        this.wholeBounds = Arrays.stream(bounds)
                .mapToLong(bound -> Math.round(bound * unit))
                .toArray();
    }

    /** Of times, added in nanoseconds; the bounds are in seconds. */
    static Histogram ofSeconds(double[] bounds, String name, String help, String... labels) {
        return new Histogram(SECOND, bounds, name, help, labels);
    }

    /** Of whole numbers that are shown as they are. */
    static Histogram ofNumbers(double[] bounds, String name, String help, String... labels) {
        return new Histogram(1, bounds, name, help, labels);
    }

    /** The greatest value of each bucket, as shown. */
    public double[] bounds() {
        return bounds.clone();
    }

    /** The sum of a cell's values, as shown. */
    public double sum(Distribution cell) {
        return cell.sum() / unit;
    }

    @Override
    Distribution empty() {
        return new Distribution(wholeBounds);
    }
}
