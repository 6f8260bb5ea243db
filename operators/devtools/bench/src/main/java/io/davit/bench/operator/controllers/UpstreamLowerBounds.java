package io.davit.bench.operator.controllers;

/**
 * Computes a lower bound on the time that kube-controller-manager 1.36 needs for the same work, from its default
 * settings alone, assuming that requests take no time.
 *
 * <p>{@code --kube-api-qps} is 20 and {@code --kube-api-burst} 30. The garbage collector gets twice that rate, because
 * it sends two requests per object. The namespace controller gets twenty times the rate, so only its delays matter: 5 s
 * before it starts, half the grace period plus a second after it deletes running pods, and 8 s repeatedly while objects
 * with finalizers remain. Meanwhile another controller removes each PersistentVolumeClaim's finalizer at the base rate.
 */
final class UpstreamLowerBounds {

    private static final double QPS = 20;
    private static final double BURST = 30;
    private static final double NAMESPACE_DELETION_DELAY_SECONDS = 5;
    private static final double POD_TERMINATION_WAIT_SECONDS = 30 / 2.0 + 1;
    private static final double FINALIZER_RETRY_SECONDS = 7 + 1;

    private UpstreamLowerBounds() {}

    static double garbageCollectionSeconds(int dependents) {
        return Math.max(0, 2 * dependents - BURST) / (2 * QPS);
    }

    static double namespaceDeletionSeconds(int pvcCount) {
        return NAMESPACE_DELETION_DELAY_SECONDS
                + POD_TERMINATION_WAIT_SECONDS
                + Math.max(FINALIZER_RETRY_SECONDS, (pvcCount - BURST) / QPS);
    }
}
