package io.davit.hpa.requests;

import io.davit.hpa.decision.Sample;
import io.fabric8.kubernetes.api.model.Quantity;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A recommended resource request: the 90th percentile of a container's usage plus a margin, with older samples weighted
 * less.
 *
 * @param lowerBound the bound below which a request is too low
 * @param target the recommended request
 * @param upperBound the bound above which a request is wasteful
 * @see <a
 *     href="https://github.com/kubernetes/autoscaler/blob/master/vertical-pod-autoscaler/docs/components.md">Vertical
 *     Pod Autoscaler's recommender</a>
 */
public record ResourceRecommendation(Quantity lowerBound, Quantity target, Quantity upperBound) {

    private static final double SAFETY_MARGIN_FACTOR = 1.15;
    private static final Duration HALF_LIFE = Duration.ofDays(1);
    private static final Duration DAY = Duration.ofDays(1);
    private static final double SAMPLES_PER_DAY = 1440;
    private static final long BYTES_PER_MIB = 1024 * 1024;

    /** The minimum recommendations per pod, in millicores and bytes. */
    private static final long MIN_CPU_MILLICORES = 25;

    private static final long MIN_MEMORY_BYTES = 250 * BYTES_PER_MIB;

    /**
     * Recommends a CPU request.
     *
     * @param used the usage of one container, or of that container in all pods of a workload
     * @param containers the number of containers in the pod, which share the per-pod minimum
     * @return empty without samples
     */
    public static Optional<ResourceRecommendation> forCpu(Collection<Sample> used, int containers) {
        return computeBounds(used, used, (double) MIN_CPU_MILLICORES / containers)
                .map(bounds -> new ResourceRecommendation(
                        cpuQuantity(bounds.lowerBound()),
                        cpuQuantity(bounds.target()),
                        cpuQuantity(bounds.upperBound())));
    }

    /** Recommends a memory request, based on daily peak usage. */
    public static Optional<ResourceRecommendation> forMemory(Collection<Sample> used, int containers) {
        Map<Long, Sample> peaks = used.stream()
                .collect(Collectors.toMap(
                        each -> each.timestamp().toEpochMilli() / DAY.toMillis(),
                        each -> each,
                        (one, other) -> one.milliValue() >= other.milliValue() ? one : other));
        return computeBounds(used, peaks.values(), 1000.0 * MIN_MEMORY_BYTES / containers)
                .map(bounds -> new ResourceRecommendation(
                        memoryQuantity(bounds.lowerBound()),
                        memoryQuantity(bounds.target()),
                        memoryQuantity(bounds.upperBound())));
    }

    private record Bounds(double lowerBound, double target, double upperBound) {}

    private static Optional<Bounds> computeBounds(Collection<Sample> all, Collection<Sample> counted, double min) {
        if (all.isEmpty()) {
            return Optional.empty();
        }
        double confidence = confidenceDays(all);
        return Optional.of(new Bounds(
                Math.max(
                        min,
                        SAFETY_MARGIN_FACTOR * weightedPercentile(counted, 0.5) * Math.pow(1 + 0.001 / confidence, -2)),
                Math.max(min, SAFETY_MARGIN_FACTOR * weightedPercentile(counted, 0.9)),
                Math.max(min, SAFETY_MARGIN_FACTOR * weightedPercentile(counted, 0.95) * (1 + 1 / confidence))));
    }

    /** Returns the amount of data in days, at one sample per minute. */
    private static double confidenceDays(Collection<Sample> all) {
        List<Instant> times = all.stream().map(Sample::timestamp).sorted().toList();
        double days =
                (double) Duration.between(times.getFirst(), times.getLast()).toMillis() / DAY.toMillis();
        return Math.max(1 / SAMPLES_PER_DAY, Math.min(days, all.size() / SAMPLES_PER_DAY));
    }

    /** Returns the weighted percentile of the samples. */
    private static double weightedPercentile(Collection<Sample> samples, double part) {
        Instant last = samples.stream()
                .map(Sample::timestamp)
                .max(Comparator.naturalOrder())
                .orElseThrow();
        List<Sample> sorted = samples.stream()
                .sorted(Comparator.comparing(Sample::milliValue))
                .toList();
        double desired = part
                * sorted.stream().mapToDouble(each -> decayWeight(each, last)).sum();
        double sum = 0;
        for (Sample each : sorted) {
            sum += decayWeight(each, last);
            if (sum >= desired) {
                return each.milliValue();
            }
        }
        return sorted.getLast().milliValue();
    }

    private static double decayWeight(Sample sample, Instant last) {
        return Math.pow(2, -(double) Duration.between(sample.timestamp(), last).toMillis() / HALF_LIFE.toMillis());
    }

    private static Quantity cpuQuantity(double milli) {
        return new Quantity(ceilToString(milli), "m");
    }

    private static Quantity memoryQuantity(double milli) {
        return new Quantity(ceilToString(milli / 1000 / BYTES_PER_MIB), "Mi");
    }

    private static String ceilToString(double number) {
        return BigDecimal.valueOf(Math.ceil(number)).toBigInteger().toString();
    }
}
