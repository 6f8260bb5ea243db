package io.davit.operator.runtime.boot;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * How the application's operators run.
 *
 * @param enabled Whether operators run at all.
 * @param kubeconfig Kubeconfig of the cluster. By default KUBECONFIG, ~/.kube/config or, in a pod, the pod's service account.
 * @param context Context of the kubeconfig. By default its current one.
 * @param clusters Several clusters by name, instead of one: the operators run against each of them.
 * @param namespaces Namespaces whose resources are reconciled. By default all.
 * @param maxConcurrentReconciles How many resources are reconciled at once.
 * @param cacheSyncTimeout How long a watch may take to deliver all objects at the start.
 * @param requestTimeout How long a request to the API server may take.
 * @param shutdownTimeout How long running reconciles may take to finish when the application stops.
 * @param exitOnOutOfMemory Whether the process exits after an OutOfMemoryError. By default when the application has operators and is started by its main method, not by a test or a servlet container.
 * @param retry Pauses between tries of what failed.
 * @param leaderElection Election of the replica that acts.
 */
@ConfigurationProperties("davit.operator")
public record OperatorProperties(
        @DefaultValue("true") boolean enabled,
        @Nullable Path kubeconfig,
        @Nullable String context,
        @DefaultValue Map<String, Cluster> clusters,
        @DefaultValue Set<String> namespaces,
        @DefaultValue("50") int maxConcurrentReconciles,
        @DefaultValue("2m") Duration cacheSyncTimeout,
        @DefaultValue("30s") Duration requestTimeout,
        @DefaultValue("20s") Duration shutdownTimeout,
        @Nullable Boolean exitOnOutOfMemory,
        @DefaultValue Retry retry,
        @DefaultValue LeaderElection leaderElection) {

    public OperatorProperties {
        if (maxConcurrentReconciles < 1) {
            throw new IllegalArgumentException(
                    "davit.operator.max-concurrent-reconciles must be at least 1, not " + maxConcurrentReconciles);
        }
    }

    /**
     * One of several clusters.
     *
     * @param kubeconfig Kubeconfig of the cluster.
     * @param context Context of the kubeconfig. By default its current one.
     */
    public record Cluster(Path kubeconfig, @Nullable String context) {}

    /**
     * Pauses between tries.
     *
     * @param initialInterval Pause before the first retry.
     * @param maxInterval Longest pause.
     * @param multiplier How much longer each pause is than the one before.
     */
    public record Retry(
            @DefaultValue("1s") Duration initialInterval,
            @DefaultValue("5m") Duration maxInterval,
            @DefaultValue("2") double multiplier) {}

    /**
     * Election of the replica that acts.
     *
     * @param enabled Whether replicas elect a leader. By default in a pod only.
     * @param leaseName Name of the Lease. By default the application's name.
     * @param leaseNamespace Namespace of the Lease. By default the pod's or the kubeconfig's.
     * @param leaseDuration How long others wait for a leader that no longer renews its Lease.
     * @param renewDeadline How long a leader acts without having renewed its Lease.
     * @param retryPeriod Pause between two tries to get or renew the Lease.
     */
    public record LeaderElection(
            @Nullable Boolean enabled,
            @Nullable String leaseName,
            @Nullable String leaseNamespace,
            @DefaultValue("15s") Duration leaseDuration,
            @DefaultValue("10s") Duration renewDeadline,
            @DefaultValue("2s") Duration retryPeriod) {}
}
