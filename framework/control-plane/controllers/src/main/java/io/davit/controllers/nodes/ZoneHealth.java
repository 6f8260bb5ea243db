package io.davit.controllers.nodes;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeCondition;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** The number of ready and not-ready nodes in each zone. */
record ZoneHealth(Map<String, Zone> zones) {

    private static final String REGION_LABEL = "topology.kubernetes.io/region";
    private static final String ZONE_LABEL = "topology.kubernetes.io/zone";
    private static final String EXCLUDE_DISRUPTION_LABEL = "node.kubernetes.io/exclude-disruption";

    /**
     * @param notReadyCount the number of nodes that are not ready
     */
    record Zone(int readyCount, int notReadyCount) {

        int size() {
            return readyCount + notReadyCount;
        }

        private Zone plus(Zone more) {
            return new Zone(readyCount + more.readyCount, notReadyCount + more.notReadyCount);
        }
    }

    static ZoneHealth of(List<Node> nodes) {
        Map<String, Zone> zones = new HashMap<>();
        for (Node node : nodes) {
            if (!labels(node).containsKey(EXCLUDE_DISRUPTION_LABEL)) {
                isReady(node)
                        .ifPresent(ready ->
                                zones.merge(zoneKey(node), ready ? new Zone(1, 0) : new Zone(0, 1), Zone::plus));
            }
        }
        return new ZoneHealth(zones);
    }

    /**
     * Returns whether no node in any zone is ready. That suggests a network partition from the control plane, so no
     * pods should be evicted.
     */
    boolean isFullDisruption() {
        return zones.values().stream().allMatch(zone -> zone.readyCount() == 0);
    }

    Zone zoneOf(Node node) {
        return zones.getOrDefault(zoneKey(node), new Zone(0, 0));
    }

    /** Returns whether the node is ready; empty if it has never reported that. */
    static Optional<Boolean> isReady(Node node) {
        return node.getStatus() == null
                ? Optional.empty()
                : node.getStatus().getConditions().stream()
                        .filter(each -> each.getType().equals("Ready"))
                        .map(NodeCondition::getStatus)
                        .map("True"::equals)
                        .findFirst();
    }

    static String zoneKey(Node node) {
        return labels(node).getOrDefault(REGION_LABEL, "") + "/" + labels(node).getOrDefault(ZONE_LABEL, "");
    }

    private static Map<String, String> labels(Node node) {
        return Objects.requireNonNullElse(node.getMetadata().getLabels(), Map.of());
    }
}
