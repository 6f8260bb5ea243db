package io.davit.operator.runtime.boot;

import io.davit.operator.client.LabelSelectors;
import io.davit.operator.runtime.reconcile.Pacing;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Configuration properties for operators.
 *
 * @param enabled Whether to run operators.
 * @param kubeconfig Path of the kubeconfig. Defaults to KUBECONFIG, ~/.kube/config or, in a pod, the pod's service
 *     account.
 * @param context Kubeconfig context. Defaults to the current context.
 * @param clusters Clusters by name, to run the operators against several clusters instead of one.
 * @param namespaces Namespaces whose resources are reconciled. Defaults to all.
 * @param namespaceSelector Label selector for the namespaces whose resources are reconciled, such as team=shop. Needs
 *     permission to list and watch namespaces.
 * @param maxConcurrentReconciles Maximum number of concurrent reconciliations.
 * @param maxConcurrentCalls Maximum number of calls in flight of each external method, in each replica and cluster.
 *     Its cleanup has the same limit. Defaults to twice max-concurrent-reconciles.
 * @param maxConcurrentDisruptions Maximum number of an operator's resources that a paced rollout updates at once. Without
 *     paced rollouts, it limits those whose guarded members are disrupted, in each replica.
 * @param cacheSyncTimeout Timeout for the initial sync of an informer cache.
 * @param requestTimeout Timeout for requests to the API server.
 * @param shutdownTimeout Time to wait for running reconciliations on shutdown.
 * @param readyMessageDelay Time for which a status write is delayed if only the message of the Ready condition has
 *     changed because of another object. While a dependent keeps making progress, later messages wait up to six times
 *     as long. 0 disables the delay, as in tests.
 * @param exitOnOutOfMemory Whether the process exits after an OutOfMemoryError. Enabled by default if the application
 *     has operators and is started by its main method, not by a test or a servlet container.
 * @param shrinkHeap Whether to request a full GC when the heap of the serial collector has grown, so that the JVM returns
 *     unused memory to the operating system. Enabled in the container images.
 * @param explainPort Loopback port on which davit explain reads the recent reconciliations through a port forward. Set by
 *     the chart. 0 disables it.
 * @param retry Backoff for failed reconciliations.
 * @param leaderElection Leader election among replicas.
 * @param sharding Distribution of resources among replicas.
 * @param state Stored state of external resources.
 * @param rollout Pacing of the updates that restart pods because of a release or a shared object.
 */
@ConfigurationProperties("davit.operator")
public record OperatorProperties(
        @DefaultValue("true") boolean enabled,
        @Nullable Path kubeconfig,
        @Nullable String context,
        @DefaultValue Map<String, Cluster> clusters,
        @DefaultValue Set<String> namespaces,
        @DefaultValue("") String namespaceSelector,
        @DefaultValue("50") int maxConcurrentReconciles,
        @Nullable Integer maxConcurrentCalls,
        @DefaultValue("1") int maxConcurrentDisruptions,
        @DefaultValue("2m") Duration cacheSyncTimeout,
        @DefaultValue("30s") Duration requestTimeout,
        @DefaultValue("20s") Duration shutdownTimeout,
        @DefaultValue("10s") Duration readyMessageDelay,
        @Nullable Boolean exitOnOutOfMemory,
        @DefaultValue("false") boolean shrinkHeap,
        @DefaultValue("0") int explainPort,
        @DefaultValue Retry retry,
        @DefaultValue LeaderElection leaderElection,
        @DefaultValue Sharding sharding,
        @DefaultValue State state,
        @DefaultValue Rollout rollout) {

    public OperatorProperties {
        namespaceSelector = namespaceSelector.strip();
        if (!namespaceSelector.isEmpty()) {
            try {
                LabelSelectors.parse(namespaceSelector);
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException(
                        "davit.operator.namespace-selector must be a label selector such as team=shop: "
                                + e.getMessage());
            }
        }
        if (readyMessageDelay.isNegative()) {
            throw new IllegalArgumentException(
                    "davit.operator.ready-message-delay must not be negative, but is " + readyMessageDelay);
        }
        if (explainPort < 0 || explainPort > 65535) {
            throw new IllegalArgumentException(
                    "davit.operator.explain-port must be between 0 and 65535, not " + explainPort);
        }
        if (maxConcurrentDisruptions < 1) {
            throw new IllegalArgumentException(
                    "davit.operator.max-concurrent-disruptions must be at least 1, not " + maxConcurrentDisruptions);
        }
        if (maxConcurrentCalls != null && maxConcurrentCalls < 1) {
            throw new IllegalArgumentException(
                    "davit.operator.max-concurrent-calls must be at least 1, not " + maxConcurrentCalls);
        }
        if (maxConcurrentReconciles < 1) {
            throw new IllegalArgumentException(
                    "davit.operator.max-concurrent-reconciles must be at least 1, not " + maxConcurrentReconciles);
        }
    }

    Pacing pacing() {
        return new Pacing(
                maxConcurrentDisruptions,
                rollout.paced(),
                rollout.minReadyTime(),
                rollout.progressDeadline(),
                rollout.paced() ? Release.idOf(rollout.release()) : rollout.release());
    }

    /**
     * Pacing of the updates that restart pods because of a release or a shared object.
     *
     * @param paced Whether such updates reach a few resources at a time, and halt if one does not become ready again.
     * @param minReadyTime Time for which an updated resource must be ready before the next one starts.
     * @param progressDeadline Time after which an updated resource that is not ready halts the rollout.
     * @param release Name that tells releases with the same build apart. The chart sets it to a hash of its image and
     *     configuration.
     */
    public record Rollout(
            @DefaultValue("false") boolean paced,
            @DefaultValue("1m") Duration minReadyTime,
            @DefaultValue("10m") Duration progressDeadline,
            @DefaultValue("") String release) {
        public Rollout {
            if (minReadyTime.isNegative()) {
                throw new IllegalArgumentException("davit.operator.rollout.min-ready-time must not be negative");
            }
            if (progressDeadline.compareTo(Duration.ofSeconds(1)) < 0) {
                throw new IllegalArgumentException(
                        "davit.operator.rollout.progress-deadline must be at least 1s, and needs a unit, as in 10m");
            }
        }
    }

    /**
     * One of several clusters.
     *
     * @param kubeconfig Path of the kubeconfig.
     * @param context Kubeconfig context. Defaults to the current context.
     */
    public record Cluster(Path kubeconfig, @Nullable String context) {}

    /**
     * Exponential retry backoff.
     *
     * @param initialInterval Delay before the first retry.
     * @param maxInterval Maximum delay between retries.
     * @param multiplier Factor by which the delay grows after each retry.
     */
    public record Retry(
            @DefaultValue("1s") Duration initialInterval,
            @DefaultValue("5m") Duration maxInterval,
            @DefaultValue("2") double multiplier) {}

    /**
     * Leader election among replicas.
     *
     * @param enabled Whether to elect a leader. Enabled by default in a pod or, for a standalone application, on a shared store.
     *     If this is not set, a process outside a pod stands by while an installation of its operators is running.
     * @param leaseName Name of the Lease. Defaults to the application name.
     * @param leaseNamespace Namespace of the Lease. Defaults to that of the pod or the kubeconfig.
     * @param leaseDuration Time that other replicas wait before they take over a Lease that is not renewed.
     * @param renewDeadline Time after which a leader that cannot renew its Lease stops leading.
     * @param retryPeriod Interval between attempts to acquire or renew the Lease.
     */
    public record LeaderElection(
            @Nullable Boolean enabled,
            @Nullable String leaseName,
            @Nullable String leaseNamespace,
            @DefaultValue("15s") Duration leaseDuration,
            @DefaultValue("10s") Duration renewDeadline,
            @DefaultValue("2s") Duration retryPeriod) {}

    /**
     * Distribution of resources among replicas.
     *
     * @param enabled Whether each replica reconciles a share of the resources. Uses the Lease and the timing of leader
     *     election, and has no effect if leader election is explicitly disabled.
     */
    public record Sharding(@DefaultValue("false") boolean enabled) {}

    /**
     * Stored state of external resources.
     *
     * @param keySecret Secret with the encryption keys, as name or namespace/name. Defaults to the operator's name followed by
     *     -state-key, in the namespace of the pod or the kubeconfig.
     */
    public record State(@DefaultValue("") String keySecret) {
        private static final Pattern SECRET_PATTERN = Pattern.compile("(([-a-z0-9]+/)?[-.a-z0-9]+)?");

        public State {
            if (!SECRET_PATTERN.matcher(keySecret).matches()) {
                throw new IllegalArgumentException(
                        "davit.operator.state.key-secret must be a name or namespace/name, not " + keySecret);
            }
        }
    }
}
