package io.davit.controllers.nodes;

import io.davit.scheduler.predicates.Taints;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeCondition;
import io.fabric8.kubernetes.api.model.Taint;
import io.fabric8.kubernetes.api.model.TaintBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Derives a node's taints from its conditions.
 *
 * @see <a
 *     href="https://kubernetes.io/docs/concepts/scheduling-eviction/taint-and-toleration/#taint-nodes-by-condition">Taint
 *     nodes by condition</a>
 */
final class NodeTaints {

    private static final String TAINT_PREFIX = "node.kubernetes.io/";
    private static final String OUT_OF_SERVICE_TAINT = TAINT_PREFIX + "out-of-service";
    private static final String UNSCHEDULABLE_TAINT = TAINT_PREFIX + "unschedulable";
    private static final String NOT_READY_TAINT = TAINT_PREFIX + "not-ready";
    private static final String UNREACHABLE_TAINT = TAINT_PREFIX + "unreachable";

    /** The taint keys, by condition type and status. */
    private static final Map<String, String> TAINT_KEYS_BY_CONDITION = Map.of(
            "Ready=False", NOT_READY_TAINT,
            "Ready=Unknown", UNREACHABLE_TAINT,
            "MemoryPressure=True", TAINT_PREFIX + "memory-pressure",
            "DiskPressure=True", TAINT_PREFIX + "disk-pressure",
            "PIDPressure=True", TAINT_PREFIX + "pid-pressure",
            "NetworkUnavailable=True", TAINT_PREFIX + "network-unavailable");

    private NodeTaints() {}

    /**
     * Returns the desired taints: those that others have set, plus one for each matching condition.
     *
     * @param addNoExecute whether a not-ready node also gets a {@code NoExecute} taint, which eventually evicts its pods
     */
    static List<Taint> desiredTaints(Node node, boolean addNoExecute) {
        Map<String, Set<String>> desired = new TreeMap<>();
        if (node.getStatus() != null) {
            for (NodeCondition condition : node.getStatus().getConditions()) {
                String key = TAINT_KEYS_BY_CONDITION.get(condition.getType() + "=" + condition.getStatus());
                if (key != null) {
                    desired.put(
                            key,
                            new TreeSet<>(
                                    addNoExecute && condition.getType().equals("Ready")
                                            ? Set.of(Taints.NO_SCHEDULE, Taints.NO_EXECUTE)
                                            : Set.of(Taints.NO_SCHEDULE)));
                }
            }
        }
        if (Boolean.TRUE.equals(node.getSpec().getUnschedulable())) {
            desired.put(UNSCHEDULABLE_TAINT, new TreeSet<>(Set.of(Taints.NO_SCHEDULE)));
        }
        List<Taint> taints = new ArrayList<>();
        for (Taint existing : node.getSpec().getTaints()) {
            boolean retained =
                    desired.getOrDefault(existing.getKey(), new TreeSet<>()).remove(existing.getEffect());
            if (retained || !isManaged(existing)) {
                taints.add(existing);
            }
        }
        desired.forEach((key, effects) -> effects.forEach(effect ->
                taints.add(new TaintBuilder().withKey(key).withEffect(effect).build())));
        return taints;
    }

    /** Returns whether the node has a {@code NoExecute} taint for not being ready. */
    static boolean hasNoExecuteTaint(Node node) {
        return node.getSpec().getTaints().stream()
                .anyMatch(taint -> taint.getEffect().equals(Taints.NO_EXECUTE) && isManaged(taint));
    }

    /**
     * Returns whether the node has the out-of-service taint and is not ready. A ready node is in service regardless of
     * the taint.
     *
     * @see <a
     *     href="https://kubernetes.io/docs/concepts/cluster-administration/node-shutdown/#non-graceful-node-shutdown">Non-graceful
     *     node shutdown</a>
     */
    static boolean isOutOfService(Node node) {
        return !ZoneHealth.isReady(node).orElse(false)
                && node.getSpec().getTaints().stream()
                        .anyMatch(taint -> taint.getKey().equals(OUT_OF_SERVICE_TAINT));
    }

    private static boolean isManaged(Taint taint) {
        boolean isReadinessTaint =
                taint.getKey().equals(NOT_READY_TAINT) || taint.getKey().equals(UNREACHABLE_TAINT);
        return (taint.getEffect().equals(Taints.NO_SCHEDULE)
                        && (TAINT_KEYS_BY_CONDITION.containsValue(taint.getKey())
                                || taint.getKey().equals(UNSCHEDULABLE_TAINT)))
                || (taint.getEffect().equals(Taints.NO_EXECUTE) && isReadinessTaint);
    }
}
