package io.davit.operator.runtime.cluster;

import io.davit.operator.runtime.leaderelection.LeaseTimes;
import io.davit.operator.runtime.reconcile.Pacing;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/**
 * The settings for running operators against a cluster.
 *
 * @param namespaces the namespaces to watch, or empty for all
 * @param maxConcurrentReconciles the maximum number of concurrent reconciliations
 * @param maxConcurrentCalls the maximum number of calls in flight of each external method
 * @param cacheSyncTimeout the timeout for the initial cache sync
 * @param requestTimeout the timeout for API requests
 * @param shutdownTimeout the time to wait for running reconciliations on shutdown
 * @param lease empty if leader election is disabled
 * @param controllerTokens the per-controller credentials
 * @param pacing how many of an operator's resources are disrupted at once
 * @param readyMessageDelay how long a change of only the message of {@code Ready} may wait
 * @param stateKeySecret the Secret with the keys of the external state, or empty for the default
 * @param namespaceSelector a label selector for the namespaces in which resources are reconciled, or empty for all
 */
public record Settings(
        Set<String> namespaces,
        int maxConcurrentReconciles,
        int maxConcurrentCalls,
        Duration cacheSyncTimeout,
        Duration requestTimeout,
        Duration shutdownTimeout,
        Retry retry,
        Optional<Lease> lease,
        ControllerTokens controllerTokens,
        Pacing pacing,
        Duration readyMessageDelay,
        String stateKeySecret,
        String namespaceSelector) {

    public Settings(
            Set<String> namespaces,
            int maxConcurrentReconciles,
            Duration cacheSyncTimeout,
            Duration requestTimeout,
            Duration shutdownTimeout,
            Retry retry,
            Optional<Lease> lease,
            ControllerTokens controllerTokens) {
        this(
                namespaces,
                maxConcurrentReconciles,
                defaultMaxConcurrentCalls(maxConcurrentReconciles),
                cacheSyncTimeout,
                requestTimeout,
                shutdownTimeout,
                retry,
                lease,
                controllerTokens,
                Pacing.DEFAULT,
                Duration.ofSeconds(10),
                "",
                "");
    }

    /** Returns a limit that calls do not reach as long as they end within their reconciliations. */
    public static int defaultMaxConcurrentCalls(int maxConcurrentReconciles) {
        return (int) Math.min(2L * maxConcurrentReconciles, Integer.MAX_VALUE);
    }

    /** The retry backoff. */
    public record Retry(Duration initialInterval, Duration maxInterval, double multiplier) {}

    /** The leader election Lease. */
    public record Lease(String namespace, String name, String identity, LeaseTimes times, LeaseUse use) {
        public Lease(String namespace, String name, String identity, LeaseTimes times) {
            this(namespace, name, identity, times, LeaseUse.ELECTION);
        }
    }

    /** What a process does with its Lease. */
    public enum LeaseUse {
        /** The replicas elect one of them. */
        ELECTION,
        /** The replicas hold it together, and divide the resources. */
        SHARDING,
        /** It holds none, and stands by while an installation of its operators holds one in any namespace. */
        STANDBY
    }
}
