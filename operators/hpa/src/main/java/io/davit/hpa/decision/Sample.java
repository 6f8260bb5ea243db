package io.davit.hpa.decision;

import io.fabric8.kubernetes.api.model.Quantity;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A metric sample.
 *
 * @param milliValue the value in milli-units
 * @param timestamp the end of the measurement window
 * @param window the length of the measurement window
 * @param gap describes the data that is missing from the measurement, which then cannot justify a scale-down; null if
 *     it is complete
 * @param exactValue the value without rounding; null if the source has only milli-units
 * @param maxReplicas the most replicas that can share this load; null for any number
 */
public record Sample(
        long milliValue,
        Instant timestamp,
        Duration window,
        @Nullable String gap,
        @Nullable BigDecimal exactValue,
        @Nullable Integer maxReplicas) {

    public Sample(long milli, Instant at, Duration window, @Nullable String gap) {
        this(milli, at, window, gap, null, null);
    }

    /** Creates a complete sample. */
    public Sample(long milli, Instant at, Duration window) {
        this(milli, at, window, null);
    }

    public Sample withIncompleteReason(@Nullable String missing) {
        return new Sample(milliValue, timestamp, window, missing, exactValue, maxReplicas);
    }

    public BigDecimal value() {
        return exactValue == null ? BigDecimal.valueOf(milliValue, 3) : exactValue;
    }

    /** Returns the first gap among the samples. */
    public static Optional<String> firstIncompleteReason(Collection<Sample> samples) {
        return samples.stream().flatMap(each -> Stream.ofNullable(each.gap())).findFirst();
    }

    /** Converts a quantity to milli-units, rounding up as Kubernetes does. */
    public static long toMilli(Quantity quantity) {
        return quantity.getNumericalAmount()
                .movePointRight(3)
                .setScale(0, RoundingMode.CEILING)
                .min(BigDecimal.valueOf(Long.MAX_VALUE))
                .longValue();
    }

    /** Converts to the nearest milli-unit, but never turns some load into none. */
    public static long toMilli(double value) {
        long nearest = Math.round(value * 1000);
        return value > 0 ? Math.max(1, nearest) : nearest;
    }
}
