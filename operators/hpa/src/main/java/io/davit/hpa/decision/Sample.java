package io.davit.hpa.decision;

import io.fabric8.kubernetes.api.model.Quantity;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.time.Instant;

/**
 * A metric sample.
 *
 * @param milli the value in milli-units
 * @param at the end of the measurement window
 * @param window the length of the measurement window
 */
public record Sample(long milli, Instant at, Duration window) {

    /** Converts a quantity to milli-units, rounding up as Kubernetes does. */
    public static long milli(Quantity quantity) {
        return quantity.getNumericalAmount()
                .movePointRight(3)
                .setScale(0, RoundingMode.CEILING)
                .min(BigDecimal.valueOf(Long.MAX_VALUE))
                .longValue();
    }
}
