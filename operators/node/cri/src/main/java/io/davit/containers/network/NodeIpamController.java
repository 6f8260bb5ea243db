package io.davit.containers.network;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.model.name.Cidr;
import io.davit.model.name.Ip;
import io.davit.operator.cache.Cache;
import io.davit.operator.cache.Key;
import io.davit.operator.client.ClusterClient;
import io.davit.operator.controller.Cluster;
import io.davit.operator.controller.Controller;
import io.fabric8.kubernetes.api.model.Node;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Allocates a {@code /24} pod CIDR from the cluster CIDR to each Node, like the node IPAM controller. */
public final class NodeIpamController implements Controller {

    public static final String USUAL = "10.244.0.0/16";

    private static final int LENGTH = 24;
    private static final int SHORTEST = 8;
    private static final Key ALL = new Key(null, "nodes");

    private final Cidr range;

    /**
     * @throws IllegalArgumentException if the range is invalid
     */
    public NodeIpamController(String range) {
        Cidr parsed = Cidr.strict(range);
        if (parsed == null
                || !parsed.isV4()
                || !parsed.isNetwork()
                || parsed.length() < SHORTEST
                || parsed.length() > LENGTH) {
            throw new IllegalArgumentException(
                    "must be an IPv4 block from /8 to /24, such as " + USUAL + ", not " + range);
        }
        if (parsed.network().toString().startsWith("10.0.")) {
            throw new IllegalArgumentException(range + " overlaps with the addresses of Services, 10.0.0.0/16");
        }
        this.range = parsed;
    }

    @Override
    public String name() {
        return "node-ipam-controller";
    }

    @Override
    public Reconciler start(Cluster cluster) {
        Cache<Node> nodes = cluster.watch(Node.class, any -> ALL);
        return key -> {
            for (Node node : nodes.all()) {
                if (node.getSpec().getPodCIDR() == null) {
                    free(nodes.all())
                            .ifPresentOrElse(
                                    block -> nodes.wrote(assign(cluster.api(), node, block)),
                                    () -> cluster.events()
                                            .from(name())
                                            .warning(node, "CIDRNotAvailable", "no block is left in " + range));
                }
            }
            return Result.done();
        };
    }

    Optional<String> free(List<Node> nodes) {
        Set<String> taken =
                nodes.stream().map(node -> node.getSpec().getPodCIDR()).collect(Collectors.toSet());
        return IntStream.range(0, 1 << (LENGTH - range.length()))
                .mapToObj(index -> address(range, index << (Integer.SIZE - LENGTH)) + "/" + LENGTH)
                .filter(block -> !taken.contains(block))
                .findFirst();
    }

    static String address(Cidr block, int offset) {
        return new Ip(ByteBuffer.allocate(Integer.BYTES)
                        .putInt(block.network().number().intValue() + offset)
                        .array())
                .toString();
    }

    private Node assign(ClusterClient api, Node node, String block) {
        ObjectNode patch = JsonNodeFactory.instance.objectNode();
        patch.putObject("spec").put("podCIDR", block).putArray("podCIDRs").add(block);
        return api.merge(Node.class, node.getMetadata(), patch, name());
    }
}
