package io.davit.operator.runtime.reconcile.dependent;

import java.util.HashMap;
import java.util.Map;

/**
 * What the {@code @Desired} methods of one reconciliation share.
 *
 * @param claims the method that has returned each object so far
 */
public record DesiredRound(Map<String, String> claims, UpdateGate gate) {

    public DesiredRound(UpdateGate gate) {
        this(new HashMap<>(), gate);
    }

    public static DesiredRound ungated() {
        return new DesiredRound((arguments, result) -> result);
    }
}
