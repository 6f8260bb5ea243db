package io.davit.cri.network;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.model.name.Cidr;
import io.davit.operator.cache.Cache;
import io.davit.operator.cache.Key;
import io.davit.operator.client.ClusterClient;
import io.davit.operator.controller.Cluster;
import io.davit.operator.controller.Controller;
import io.fabric8.kubernetes.api.model.Node;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Allocates a {@code /24} pod CIDR from the cluster CIDR to each Node, like the node IPAM controller. */
public final class NodeIpamController implements Controller {

    private static final int NODE_CIDR_MASK_SIZE = 24;

    private static final Key QUEUE_KEY = new Key(null, "nodes");

    private final Supplier<Cidr> clusterCidr;

    /** @param clusterCidr returns an IPv4 range of at least a {@code /24} once the controller runs */
    public NodeIpamController(Supplier<Cidr> clusterCidr) {
        this.clusterCidr = clusterCidr;
    }

    @Override
    public String name() {
        return "node-ipam-controller";
    }

    @Override
    public Reconciler start(Cluster cluster) {
        Cache<Node> nodes = cluster.watch(Node.class, changed -> QUEUE_KEY);
        return key -> {
            for (Node node : nodes.all()) {
                if (node.getSpec().getPodCIDR() == null) {
                    nextFreeCidr(nodes.all())
                            .ifPresentOrElse(
                                    podCidr -> nodes.wrote(assignPodCidr(cluster.api(), node, podCidr)),
                                    () -> cluster.events()
                                            .from(name())
                                            .warning(
                                                    node,
                                                    "CIDRNotAvailable",
                                                    "no block is left in " + clusterCidr.get()));
                }
            }
            return Result.done();
        };
    }

    Optional<String> nextFreeCidr(List<Node> nodes) {
        Cidr range = clusterCidr.get();
        Set<String> used =
                nodes.stream().map(node -> node.getSpec().getPodCIDR()).collect(Collectors.toSet());
        return IntStream.range(0, 1 << (NODE_CIDR_MASK_SIZE - range.length()))
                .mapToObj(index ->
                        range.addressAt(index << (Integer.SIZE - NODE_CIDR_MASK_SIZE)) + "/" + NODE_CIDR_MASK_SIZE)
                .filter(podCidr -> !used.contains(podCidr))
                .findFirst();
    }

    private Node assignPodCidr(ClusterClient api, Node node, String podCidr) {
        ObjectNode patch = JsonNodeFactory.instance.objectNode();
        patch.putObject("spec").put("podCIDR", podCidr).putArray("podCIDRs").add(podCidr);
        return api.merge(Node.class, node.getMetadata(), patch, name());
    }
}
