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

    private static final Duration TIMEOUT = Duration.ofSeconds(50);
    private static final Duration FIRST_TIMEOUT = Duration.ofSeconds(60);
    private static final Duration LEASE_GRACE_PERIOD = Duration.ofSeconds(10);
    private static final Duration GRACE_PERIOD = Duration.ofSeconds(1);
    private static final List<String> TYPES = List.of("MemoryPressure", "DiskPressure", "PIDPressure", "Ready");
    private static final String UNKNOWN = "Unknown";

    private final Map<String, Sign> signs = new ConcurrentHashMap<>();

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
     * @param overdue when the next one was found to be overdue, in nanoseconds; null if it is not
     */
    private record Sign(
            String text, Instant observedAt, @Nullable Long overdue) {}

    /** Returns the time until the node counts as unreachable. */
    Duration remainingGracePeriod(Node node, Optional<Lease> lease, Instant now) {
        String renewed = lease.map(Lease::getSpec)
                .map(spec -> String.valueOf(spec.getRenewTime()))
                .orElse("");
        String reported = find(node, "Ready")
                .filter(ready -> !UNKNOWN.equals(ready.getStatus()))
                .map(NodeCondition::getLastHeartbeatTime)
                .orElse("");
        Duration timeout = renewed.isEmpty() && reported.isEmpty() ? FIRST_TIMEOUT : remainingGracePeriod(lease);
        String text = renewed + " " + reported;
        Sign sign = Objects.requireNonNull(signs.compute(node.getMetadata().getName(), (name, before) -> {
            Sign last = before != null && before.text().equals(text) ? before : new Sign(text, now, null);
            boolean due =
                    last.overdue() == null && !last.observedAt().plus(timeout).isAfter(now);
            return due ? new Sign(text, last.observedAt(), nanoTime.getAsLong()) : last;
        }));
        return sign.overdue() == null
                ? Duration.between(now, sign.observedAt().plus(timeout))
                : GRACE_PERIOD.minusNanos(nanoTime.getAsLong() - sign.overdue());
    }

    /** Returns the grace period. A node that renews its Lease less often specifies a longer duration in it. */
    private static Duration remainingGracePeriod(Optional<Lease> lease) {
        return lease.map(Lease::getSpec)
                .map(LeaseSpec::getLeaseDurationSeconds)
                .map(seconds -> Duration.ofSeconds(seconds).plus(LEASE_GRACE_PERIOD))
                .filter(longer -> longer.compareTo(TIMEOUT) > 0)
                .orElse(TIMEOUT);
    }

    void forget(String node) {
        signs.remove(node);
    }

    static boolean isMarkedUnknown(Node node) {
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
