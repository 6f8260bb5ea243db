package io.davit.controllers.endpoints;

import io.davit.scheduler.predicates.PodRequests;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeCondition;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Each zone's share of the cluster's CPU, which determines its share of a Service's endpoints.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/services-networking/topology-aware-routing/">Topology aware
 *     routing</a>
 */
record ZoneCpuRatios(Map<String, Double> ratiosByZone) {

    static final String ZONE_LABEL = "topology.kubernetes.io/zone";

    /** The maximum expected overload of an endpoint. */
    private static final double OVERLOAD_THRESHOLD = 0.2;

    private static final List<String> CONTROL_PLANE_LABELS =
            List.of("node-role.kubernetes.io/control-plane", "node-role.kubernetes.io/master");

    /** Thrown when endpoints cannot be allocated to zones, with kube-controller-manager's message. */
    static final class HintsDisabledException extends Exception {

        private static final long serialVersionUID = 1;

        HintsDisabledException(String message) {
            super(message);
        }
    }

    /**
     * A node's contribution to its zone.
     *
     * @param zone empty if the node has no zone label
     * @param milliCpu the node's CPU in millicores
     */
    record NodeCapacity(String zone, long milliCpu) {

        /** Returns a node's contribution; empty if the node is excluded. */
        static Optional<NodeCapacity> of(Node node) {
            Map<String, String> labels =
                    Objects.requireNonNullElse(node.getMetadata().getLabels(), Map.of());
            return !isReady(node) || CONTROL_PLANE_LABELS.stream().anyMatch(labels::containsKey)
                    ? Optional.empty()
                    : Optional.of(new NodeCapacity(
                            labels.getOrDefault(ZONE_LABEL, ""),
                            PodRequests.toAmounts(node.getStatus().getAllocatable())
                                    .getOrDefault(PodRequests.CPU_RESOURCE, 0L)));
        }
    }

    /** Computes the shares. There are none if a node lacks its zone or CPU, or if all nodes are in one zone. */
    static ZoneCpuRatios of(Collection<Node> nodes) {
        List<NodeCapacity> capacities =
                nodes.stream().flatMap(node -> NodeCapacity.of(node).stream()).toList();
        Map<String, Double> shares = new TreeMap<>();
        double all = capacities.stream().mapToLong(NodeCapacity::milliCpu).sum();
        capacities.forEach(each -> shares.merge(each.zone(), each.milliCpu() / all, Double::sum));
        boolean complete = capacities.stream().noneMatch(each -> each.zone().isEmpty() || each.milliCpu() == 0);
        return new ZoneCpuRatios(complete && shares.size() > 1 ? shares : Map.of());
    }

    private static boolean isReady(Node node) {
        return node.getStatus() != null
                && node.getStatus().getConditions().stream()
                        .filter(each -> each.getType().equals("Ready"))
                        .map(NodeCondition::getStatus)
                        .anyMatch("True"::equals);
    }

    /**
     * Allocates each endpoint to a zone: its own, except for the fewest that must move to balance the load.
     *
     * @param endpointZones the endpoints' zones; empty where unknown
     */
    List<String> allocate(List<String> endpointZones) throws HintsDisabledException {
        Map<String, Double> desired = desiredEndpointsPerZone(endpointZones.size());
        if (endpointZones.contains("")) {
            throw new HintsDisabledException("One or more endpoints do not have a zone specified");
        }
        Map<String, Double> difference = new HashMap<>(desired);
        endpointZones.forEach(zone -> difference.computeIfPresent(zone, (any, left) -> left - 1));
        Map<String, List<String>> moves = new HashMap<>();
        while (true) {
            Map.Entry<String, Double> giver = maxZone(difference, Comparator.reverseOrder());
            Map.Entry<String, Double> receiver = maxZone(difference, Comparator.naturalOrder());
            double less = Math.min(-giver.getValue(), receiver.getValue());
            double more = Math.max(-giver.getValue(), receiver.getValue());
            if (less < 0.5 || more < 1) {
                break;
            }
            moves.computeIfAbsent(giver.getKey(), any -> new ArrayList<>()).add(receiver.getKey());
            difference.merge(giver.getKey(), 1.0, Double::sum);
            difference.merge(receiver.getKey(), -1.0, Double::sum);
        }
        return endpointZones.stream()
                .map(zone -> {
                    List<String> others = moves.getOrDefault(zone, List.of());
                    return others.isEmpty() ? zone : others.removeFirst();
                })
                .toList();
    }

    private static Map.Entry<String, Double> maxZone(Map<String, Double> zones, Comparator<Double> order) {
        return zones.entrySet().stream()
                .max(Map.Entry.<String, Double>comparingByValue(order)
                        .thenComparing(Map.Entry.comparingByKey(Comparator.reverseOrder())))
                .map(Map.Entry::copyOf)
                .orElseThrow();
    }

    /** Returns the desired number of endpoints per zone. */
    private Map<String, Double> desiredEndpointsPerZone(int endpoints) throws HintsDisabledException {
        if (ratiosByZone.isEmpty()) {
            throw new HintsDisabledException(
                    "Insufficient Node information: allocatable CPU or zone not specified on one or more nodes");
        }
        if (ratiosByZone.size() > endpoints) {
            throw new HintsDisabledException("Insufficient number of endpoints (%d endpoints, %d zones)"
                    .formatted(endpoints, ratiosByZone.size()));
        }
        Map<String, Double> desired = new TreeMap<>();
        int min = 0;
        for (Map.Entry<String, Double> zone : ratiosByZone.entrySet()) {
            double fair = zone.getValue() * endpoints;
            int minimum = (int) Math.ceil(fair / (1 + OVERLOAD_THRESHOLD));
            desired.put(zone.getKey(), Math.max(fair, minimum));
            min += minimum;
        }
        if (min > endpoints) {
            throw new HintsDisabledException(
                    "Unable to allocate minimum required endpoints to each zone without exceeding overload threshold (%d endpoints, %d zones)"
                            .formatted(endpoints, ratiosByZone.size()));
        }
        return desired;
    }
}
