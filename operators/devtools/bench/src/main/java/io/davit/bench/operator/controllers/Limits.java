package io.davit.bench.operator.controllers;

/**
 * How long kube-controller-manager 1.36 takes at least for the same, by its defaults alone: as if its requests took no time.
 *
 * <p>{@code --kube-api-qps} is 20 and {@code --kube-api-burst} 30. The garbage collector gets twice that rate, as each object takes it two
 * requests. The namespace controller gets twenty times the rate, so that only its pauses count: 5 s before it begins, half of the grace period and
 * a second after it has deleted running pods, and 8 s again and again while objects with finalizers are left.
 * Meanwhile another controller removes the finalizer of each PersistentVolumeClaim, at the plain rate.
 */
final class Limits {

    private static final double RATE = 20;
    private static final double BURST = 30;
    private static final double BEFORE_NAMESPACE = 5;
    private static final double AFTER_PODS = 30 / 2.0 + 1;
    private static final double WHILE_FINALIZERS = 7 + 1;

    private Limits() {}

    static double secondsFor(int dependents) {
        return Math.max(0, 2 * dependents - BURST) / (2 * RATE);
    }

    static double secondsForNamespace(int claims) {
        return BEFORE_NAMESPACE + AFTER_PODS + Math.max(WHILE_FINALIZERS, (claims - BURST) / RATE);
    }
}
