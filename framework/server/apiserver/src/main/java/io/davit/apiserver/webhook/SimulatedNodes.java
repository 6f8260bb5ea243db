package io.davit.apiserver.webhook;

import io.davit.model.GroupVersionResource;
import io.davit.model.name.Cidr;
import io.davit.model.name.Ip;
import io.davit.model.name.Simulation;
import io.davit.registry.resource.Catalog;
import io.davit.registry.resource.ServedVersion;
import io.davit.registry.watchcache.CachedObject;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Looks up which endpoints and addresses belong to simulated nodes. */
final class SimulatedNodes {

    private static final GroupVersionResource NODES_RESOURCE = new GroupVersionResource("", "v1", "nodes");

    /** One instance, because the watch cache memoizes results by reader. */
    private static final Function<ObjectNode, NodeInfo> NODE_INFO_READER = NodeInfo::of;

    private final Catalog catalog;

    SimulatedNodes(Catalog catalog) {
        this.catalog = catalog;
    }

    private record NodeInfo(String name, String runtime, List<Cidr> podCidrs) {

        static NodeInfo of(ObjectNode node) {
            return new NodeInfo(
                    node.at("/metadata/name").asString(""),
                    node.at("/status/nodeInfo/containerRuntimeVersion").asString(""),
                    node.at("/spec/podCIDRs")
                            .valueStream()
                            .flatMap(cidr -> Stream.ofNullable(Cidr.lenient(cidr.asString(""))))
                            .toList());
        }

        boolean isSimulated() {
            return Simulation.isSimulated(runtime);
        }
    }

    /** Returns whether an endpoint of an EndpointSlice is a pod on a simulated node. */
    boolean isSimulatedPod(JsonNode endpoint) {
        String name = endpoint.path("nodeName").asString("");
        if (name.isEmpty() || !endpoint.at("/targetRef/kind").asString("").equals("Pod")) {
            return false;
        }
        CachedObject node = catalog.get(NODES_RESOURCE, "", name);
        return node != null
                && node.isReadable()
                && node.readMemoized(NODE_INFO_READER).isSimulated();
    }

    /**
     * Returns the simulated node whose pod CIDR contains a host. Only {@link Simulation#ADDRESSES} count: a kubelet
     * registers its own Node, and must not be able to block calls to arbitrary addresses.
     */
    Optional<String> findNodeByPodIp(String host) {
        Ip address = Ip.lenient(host);
        if (address == null || !Simulation.ADDRESSES.contains(address)) {
            return Optional.empty();
        }
        return listNodes()
                .filter(node -> node.isSimulated() && node.podCidrs().stream().anyMatch(cidr -> cidr.contains(address)))
                .map(NodeInfo::name)
                .findFirst();
    }

    /** Returns whether the cluster has simulated nodes and no real one, so that nothing forwards cluster IPs. */
    boolean areAllSimulated() {
        return listNodes().noneMatch(node -> !node.runtime().isEmpty() && !node.isSimulated())
                && listNodes().anyMatch(NodeInfo::isSimulated);
    }

    private Stream<NodeInfo> listNodes() {
        ServedVersion nodes = catalog.find(NODES_RESOURCE);
        return nodes == null
                ? Stream.empty()
                : nodes.storage().cache().list(nodes.storage().prefix()).objects().stream()
                        .filter(CachedObject::isReadable)
                        .map(node -> node.readMemoized(NODE_INFO_READER));
    }
}
