package io.davit.node;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Nodes that are alike but for their names. Some are always there, the others join when somebody {@linkplain Nodes#join asks for them}.
 *
 * @param least how many are always there
 * @param nodes all that there can be, as they register
 */
public record NodePool(String name, int least, List<Node> nodes) {

    /** On a node's manifest: the name of its pool, and whether the node waits to be asked for. */
    private static final String POOL = "simulated.davit.io/pool";

    private static final String SPARE = "simulated.davit.io/spare";

    public NodePool {
        nodes = List.copyOf(nodes);
    }

    /** The manifest as that of a member of a pool. */
    static Node member(Node manifest, String pool, boolean spare) {
        return new NodeBuilder(manifest)
                .editMetadata()
                .addToAnnotations(POOL, pool)
                .addToAnnotations(SPARE, Boolean.toString(spare))
                .endMetadata()
                .build();
    }

    static boolean isSpare(Node node) {
        return "true".equals(annotation(node, SPARE));
    }

    /** The pools that these nodes are in, in their order. */
    static List<NodePool> of(List<Node> nodes) {
        return nodes.stream()
                .filter(node -> !annotation(node, POOL).isEmpty())
                .collect(Collectors.groupingBy(node -> annotation(node, POOL), LinkedHashMap::new, Collectors.toList()))
                .entrySet()
                .stream()
                .map(pool -> new NodePool(
                        pool.getKey(),
                        (int) pool.getValue().stream()
                                .filter(node -> !isSpare(node))
                                .count(),
                        pool.getValue()))
                .toList();
    }

    private static String annotation(Node node, String name) {
        Map<String, String> annotations = node.getMetadata().getAnnotations();
        return annotations == null ? "" : annotations.getOrDefault(name, "");
    }
}
