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

    private static final Duration PATIENCE = Duration.ofSeconds(50);
    private static final Duration FIRST_PATIENCE = Duration.ofSeconds(60);
    private static final Duration AFTER_THE_LEASE = Duration.ofSeconds(10);
    private static final Duration GRACE = Duration.ofSeconds(1);
    private static final List<String> TYPES = List.of("MemoryPressure", "DiskPressure", "PIDPressure", "Ready");
    private static final String UNKNOWN = "Unknown";

    private final Map<String, Sign> signs = new ConcurrentHashMap<>();

    private final LongSupplier nanos;

    /**
     * @param nanos a monotonic clock, such as {@link System#nanoTime}
     */
    NodeHeartbeatMonitor(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /**
     * The last observed heartbeat of a node.
     *
     * @param overdue when the next one was found to be overdue, in nanoseconds; null if it is not
     */
    private record Sign(String text, Instant seen, @Nullable Long overdue) {}

    /** Returns the time until the node counts as unreachable. */
    Duration remainingGracePeriod(Node node, Optional<Lease> lease, Instant now) {
        String renewed = lease.map(Lease::getSpec)
                .map(spec -> String.valueOf(spec.getRenewTime()))
                .orElse("");
        String reported = find(node, "Ready")
                .filter(ready -> !UNKNOWN.equals(ready.getStatus()))
                .map(NodeCondition::getLastHeartbeatTime)
                .orElse("");
        Duration patience = renewed.isEmpty() && reported.isEmpty() ? FIRST_PATIENCE : remainingGracePeriod(lease);
        String text = renewed + " " + reported;
        Sign sign = Objects.requireNonNull(signs.compute(node.getMetadata().getName(), (name, before) -> {
            Sign last = before != null && before.text().equals(text) ? before : new Sign(text, now, null);
            boolean due = last.overdue() == null && !last.seen().plus(patience).isAfter(now);
            return due ? new Sign(text, last.seen(), nanos.getAsLong()) : last;
        }));
        return sign.overdue() == null
                ? Duration.between(now, sign.seen().plus(patience))
                : GRACE.minusNanos(nanos.getAsLong() - sign.overdue());
    }

    /** Returns the grace period. A node that renews its Lease less often specifies a longer duration in it. */
    private static Duration remainingGracePeriod(Optional<Lease> lease) {
        return lease.map(Lease::getSpec)
                .map(LeaseSpec::getLeaseDurationSeconds)
                .map(seconds -> Duration.ofSeconds(seconds).plus(AFTER_THE_LEASE))
                .filter(longer -> longer.compareTo(PATIENCE) > 0)
                .orElse(PATIENCE);
    }

    void forget(String node) {
        signs.remove(node);
    }

    static boolean isSaid(Node node) {
        return find(node, "Ready")
                .filter(ready -> UNKNOWN.equals(ready.getStatus()))
                .isPresent();
    }

    /** Returns the node's conditions with the status {@code Unknown}. */
    static List<NodeCondition> conditions(Node node, Instant now) {
        String time = now.truncatedTo(ChronoUnit.SECONDS).toString();
        List<NodeCondition> conditions = new ArrayList<>(
                node.getStatus() == null ? List.of() : node.getStatus().getConditions());
        for (String type : TYPES) {
            Optional<NodeCondition> before = find(node, type);
            before.ifPresent(conditions::remove);
            conditions.add(new NodeConditionBuilder()
                    .withType(type)
                    .withStatus(UNKNOWN)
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

    private static Optional<NodeCondition> find(Node node, String type) {
        return node.getStatus() == null
                ? Optional.empty()
                : node.getStatus().getConditions().stream()
                        .filter(each -> each.getType().equals(type))
                        .findFirst();
    }
}
