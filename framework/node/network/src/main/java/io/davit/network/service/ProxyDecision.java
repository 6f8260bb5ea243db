package io.davit.network.service;

import io.davit.model.name.Cidr;
import io.davit.model.name.Ip;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What kube-proxy does with a connection to a Service port, and why. */
public sealed interface ProxyDecision {

    String reason();

    /**
     * The connection is forwarded to one of these endpoints.
     *
     * @param masqueraded whether it is masqueraded (SNAT), so that the endpoint sees the node's address
     */
    record Forwarded(List<ServiceEndpoint> endpoints, boolean masqueraded, String reason) implements ProxyDecision {}

    /** The connection is rejected immediately. */
    record Rejected(String reason) implements ProxyDecision {}

    /** The connection is dropped, and the client times out. */
    record Dropped(String reason) implements ProxyDecision {}

    /** The types of Service addresses. */
    enum EntryPoint {
        CLUSTER_IP("ClusterIP"),
        EXTERNAL_IP("external IP"),
        LOAD_BALANCER("load balancer"),
        NODE_PORT("NodePort");

        private final String displayName;

        EntryPoint(String displayName) {
            this.displayName = displayName;
        }

        @Override
        public String toString() {
            return displayName;
        }
    }

    /** The location of a client relative to the cluster. */
    enum Origin {
        POD,
        NODE,
        OUTSIDE
    }

    /**
     * Decides what happens to a connection.
     *
     * @param allEndpoints the port's endpoints
     * @param viewpoint the first node that the connection reaches
     * @param client null for an unspecified client
     */
    static ProxyDecision decide(
            Frontend frontend,
            EntryPoint entryPoint,
            Origin origin,
            @Nullable Ip client,
            List<ServiceEndpoint> allEndpoints,
            Viewpoint viewpoint) {
        UsableEndpoints usable = UsableEndpoints.of(allEndpoints, viewpoint);
        if (entryPoint == EntryPoint.LOAD_BALANCER && origin != Origin.NODE && !isInSourceRanges(frontend, client)) {
            return new Dropped("loadBalancerSourceRanges: only " + String.join(", ", frontend.sourceRanges())
                    + " may use the load balancer's address");
        }
        if (!usable.hasAnyEndpoints()) {
            return new Rejected(frontend.name() + " has no endpoints");
        }
        if (entryPoint == EntryPoint.CLUSTER_IP) {
            return frontend.isInternalPolicyLocal()
                    ? forLocalPolicy(usable, "internalTrafficPolicy: Local", viewpoint)
                    : new Forwarded(usable.clusterEndpoints(), false, describeHints(usable));
        }
        if (!frontend.isExternalPolicyLocal()) {
            return new Forwarded(usable.clusterEndpoints(), true, describeHints(usable));
        }
        if (origin != Origin.OUTSIDE) {
            return new Forwarded(
                    usable.clusterEndpoints(),
                    origin == Origin.NODE,
                    "externalTrafficPolicy: Local applies only to external clients");
        }
        return entryPoint == EntryPoint.LOAD_BALANCER
                ? new Forwarded(
                        localEndpointsOfAllNodes(allEndpoints),
                        false,
                        "externalTrafficPolicy: Local: the load balancer uses only nodes that have an endpoint")
                : forLocalPolicy(usable, "externalTrafficPolicy: Local", viewpoint);
    }

    private static boolean isInSourceRanges(Frontend frontend, @Nullable Ip client) {
        List<String> ranges = frontend.sourceRanges();
        return ranges.isEmpty()
                || ranges.stream()
                        .map(Cidr::lenient)
                        .anyMatch(range ->
                                range != null && (client == null ? range.length() == 0 : range.contains(client)));
    }

    private static ProxyDecision forLocalPolicy(UsableEndpoints usable, String policy, Viewpoint viewpoint) {
        String node = viewpoint.node().isEmpty() ? "that node" : viewpoint.node();
        return usable.localEndpoints().isEmpty()
                ? new Dropped(policy + ": there is no endpoint on " + node)
                : new Forwarded(usable.localEndpoints(), false, policy + ": only endpoints on " + node);
    }

    private static List<ServiceEndpoint> localEndpointsOfAllNodes(List<ServiceEndpoint> allEndpoints) {
        return allEndpoints.stream()
                .map(ServiceEndpoint::node)
                .distinct()
                .flatMap(node -> UsableEndpoints.of(allEndpoints, new Viewpoint(node, "")).localEndpoints().stream())
                .toList();
    }

    private static String describeHints(UsableEndpoints usable) {
        return usable.hintedTopology().isEmpty() ? "" : "topology hints: only endpoints for " + usable.hintedTopology();
    }
}
