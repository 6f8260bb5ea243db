package io.davit.controllers.nodes;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeCondition;
import io.fabric8.kubernetes.api.model.NodeConditionBuilder;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseSpec;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the time since each node's last heartbeat by the local clock, because the nodes' clocks may be wrong.
 *
 * <p>The local clock can jump when the machine resumes or a test advances it, so an overdue node gets one more second
 * on a monotonic clock.
 */
final class NodeHeartbeatMonitor {

    private static final Duration MONITOR_GRACE_PERIOD = Duration.ofSeconds(50);
    private static final Duration STARTUP_GRACE_PERIOD = Duration.ofSeconds(60);
    private static final Duration LEASE_GRACE_PERIOD = Duration.ofSeconds(10);
    private static final Duration OVERDUE_GRACE_PERIOD = Duration.ofSeconds(1);
    private static final List<String> CONDITION_TYPES =
            List.of("MemoryPressure", "DiskPressure", "PIDPressure", "Ready");
    private static final String UNKNOWN_STATUS = "Unknown";

    private final Map<String, Heartbeat> heartbeatsByNode = new ConcurrentHashMap<>();

    private final LongSupplier nanoTime;

    /**
     * @param nanoTime a monotonic clock, such as {@link System#nanoTime}
     */
    NodeHeartbeatMonitor(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /**
     * The last observed heartbeat of a node.
     *
     * @param overdueSinceNanos when the next one was found to be overdue, in nanoseconds; null if it is not
     */
    private record Heartbeat(
            String fingerprint,
            Instant observedAt,
            @Nullable Long overdueSinceNanos) {}

    /** Returns the time until the node counts as unreachable. */
    Duration remainingGracePeriod(Node node, Optional<Lease> lease, Instant now) {
        String renewed = lease.map(Lease::getSpec)
                .map(spec -> String.valueOf(spec.getRenewTime()))
                .orElse("");
        String reported = findCondition(node, "Ready")
                .filter(ready -> !UNKNOWN_STATUS.equals(ready.getStatus()))
                .map(NodeCondition::getLastHeartbeatTime)
                .orElse("");
        Duration timeout = renewed.isEmpty() && reported.isEmpty() ? STARTUP_GRACE_PERIOD : gracePeriodFor(lease);
        String currentFingerprint = renewed + " " + reported;
        Heartbeat heartbeat = Objects.requireNonNull(heartbeatsByNode.compute(
                node.getMetadata().getName(), (name, before) -> {
                    Heartbeat last = before != null && before.fingerprint().equals(currentFingerprint)
                            ? before
                            : new Heartbeat(currentFingerprint, now, null);
                    boolean due = last.overdueSinceNanos() == null
                            && !last.observedAt().plus(timeout).isAfter(now);
                    return due ? new Heartbeat(currentFingerprint, last.observedAt(), nanoTime.getAsLong()) : last;
                }));
        return heartbeat.overdueSinceNanos() == null
                ? Duration.between(now, heartbeat.observedAt().plus(timeout))
                : OVERDUE_GRACE_PERIOD.minusNanos(nanoTime.getAsLong() - heartbeat.overdueSinceNanos());
    }

    /** Returns the grace period. A node that renews its Lease less often specifies a longer duration in it. */
    private static Duration gracePeriodFor(Optional<Lease> lease) {
        return lease.map(Lease::getSpec)
                .map(LeaseSpec::getLeaseDurationSeconds)
                .map(seconds -> Duration.ofSeconds(seconds).plus(LEASE_GRACE_PERIOD))
                .filter(longer -> longer.compareTo(MONITOR_GRACE_PERIOD) > 0)
                .orElse(MONITOR_GRACE_PERIOD);
    }

    void forget(String node) {
        heartbeatsByNode.remove(node);
    }

    static boolean isMarkedUnknown(Node node) {
        return findCondition(node, "Ready")
                .filter(ready -> UNKNOWN_STATUS.equals(ready.getStatus()))
                .isPresent();
    }

    /** Returns the node's conditions with the status {@code Unknown}. */
    static List<NodeCondition> unknownConditions(Node node, Instant now) {
        String time = now.truncatedTo(ChronoUnit.SECONDS).toString();
        List<NodeCondition> conditions = new ArrayList<>(
                node.getStatus() == null ? List.of() : node.getStatus().getConditions());
        for (String type : CONDITION_TYPES) {
            Optional<NodeCondition> before = findCondition(node, type);
            before.ifPresent(conditions::remove);
            conditions.add(new NodeConditionBuilder()
                    .withType(type)
                    .withStatus(UNKNOWN_STATUS)
                    .withReason(before.isPresent() ? "NodeStatusUnknown" : "NodeStatusNeverUpdated")
                    .withMessage(
                            before.isPresent()
                                    ? "Kubelet stopped posting node status."
                                    : "Kubelet never posted node status.")
                    .withLastHeartbeatTime(
                            before.map(NodeCondition::getLastHeartbeatTime).orElse(time))
                    .withLastTransitionTime(time)
                    .build());
        }
        return conditions;
    }

    private static Optional<NodeCondition> findCondition(Node node, String type) {
        return node.getStatus() == null
                ? Optional.empty()
                : node.getStatus().getConditions().stream()
                        .filter(each -> each.getType().equals(type))
                        .findFirst();
    }
}
