package io.davit.network.service;

import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The endpoints to which a node routes connections.
 *
 * @param clusterEndpoints the endpoints for the Cluster traffic policy
 * @param localEndpoints the endpoints for the Local traffic policy
 * @param hasAnyEndpoints whether any node has an endpoint
 * @param hintedTopology the node or zone to which topology hints restrict the endpoints; empty if hints do not apply
 * @see <a href="https://kubernetes.io/docs/reference/networking/virtual-ips/">Virtual IPs and service proxies</a>
 */
public record UsableEndpoints(
        List<ServiceEndpoint> clusterEndpoints,
        List<ServiceEndpoint> localEndpoints,
        boolean hasAnyEndpoints,
        String hintedTopology) {

    static UsableEndpoints of(List<ServiceEndpoint> all, Viewpoint viewpoint) {
        List<ServiceEndpoint> ready =
                all.stream().filter(ServiceEndpoint::ready).toList();
        Predicate<ServiceEndpoint> isLocal =
                each -> !viewpoint.node().isEmpty() && each.node().equals(viewpoint.node());
        List<ServiceEndpoint> cluster = readyOrTerminating(all, endpoint -> true);
        String hintedLocation = "";
        if (canUseTopologyHints(ready, ServiceEndpoint::forNodes, viewpoint.node())) {
            hintedLocation = "the node " + viewpoint.node();
            cluster = ready.stream()
                    .filter(each -> each.forNodes().contains(viewpoint.node()))
                    .toList();
        } else if (canUseTopologyHints(ready, ServiceEndpoint::forZones, viewpoint.zone())) {
            hintedLocation = "the zone " + viewpoint.zone();
            cluster = ready.stream()
                    .filter(each -> each.forZones().contains(viewpoint.zone()))
                    .toList();
        }
        return new UsableEndpoints(
                cluster,
                readyOrTerminating(all, isLocal),
                !readyOrTerminating(all, endpoint -> true).isEmpty(),
                hintedLocation);
    }

    /** Returns the ready endpoints or, if there are none, those that are terminating but still serving. */
    private static List<ServiceEndpoint> readyOrTerminating(
            List<ServiceEndpoint> all, Predicate<ServiceEndpoint> filter) {
        List<ServiceEndpoint> ready =
                all.stream().filter(filter).filter(ServiceEndpoint::ready).toList();
        return ready.isEmpty()
                ? all.stream()
                        .filter(filter)
                        .filter(ServiceEndpoint::terminating)
                        .toList()
                : ready;
    }

    /** Returns whether hints apply: every endpoint must have one, and at least one must match this location. */
    private static boolean canUseTopologyHints(
            List<ServiceEndpoint> ready, Function<ServiceEndpoint, Set<String>> hints, String location) {
        return !location.isEmpty()
                && ready.stream().noneMatch(each -> hints.apply(each).isEmpty())
                && ready.stream().anyMatch(each -> hints.apply(each).contains(location));
    }
}
