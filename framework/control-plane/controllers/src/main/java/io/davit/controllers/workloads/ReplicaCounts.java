package io.davit.controllers.workloads;

import io.fabric8.kubernetes.api.model.IntOrString;
import org.jspecify.annotations.Nullable;

/** Conversions for the counts in specs and statuses. */
public final class ReplicaCounts {

    private ReplicaCounts() {}

    /** Resolves a number or a percentage of the total, rounding up or down. */
    public static int resolveIntOrPercent(@Nullable IntOrString amount, int total, boolean roundUp) {
        if (amount == null) {
            return 0;
        }
        if (amount.getIntVal() != null) {
            return amount.getIntVal();
        }
        long percent = Long.parseLong(amount.getStrVal().replace("%", ""));
        return (int) ((percent * total + (roundUp ? 99 : 0)) / 100);
    }

    public static int orZero(@Nullable Integer number) {
        return number == null ? 0 : number;
    }

    /** Returns null for zero, which statuses omit. */
    public static @Nullable Integer nullIfZero(int number) {
        return number == 0 ? null : number;
    }
}
