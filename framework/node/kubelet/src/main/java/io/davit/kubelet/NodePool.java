package io.davit.kubelet;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * A pool of nodes that differ only in name. A minimum number always exist; the others {@linkplain KubeletController#join join} on
 * demand.
 *
 * @param minSize the minimum size
 * @param nodes every node that the pool can have, as it registers
 */
public record NodePool(String name, int minSize, List<Node> nodes) {

    /** Manifest annotations: the node's pool, and whether it joins only on demand. */
    private static final String POOL_ANNOTATION = "simulated.davit.io/pool";

    private static final String SPARE_ANNOTATION = "simulated.davit.io/spare";

    public NodePool {
        nodes = List.copyOf(nodes);
    }

    /** Returns the manifest marked as a pool member. */
    static Node markAsPoolMember(Node manifest, String pool, boolean spare) {
        return new NodeBuilder(manifest)
                .editMetadata()
                .addToAnnotations(POOL_ANNOTATION, pool)
                .addToAnnotations(SPARE_ANNOTATION, Boolean.toString(spare))
                .endMetadata()
                .build();
    }

    static boolean isSpare(Node node) {
        return "true".equals(annotationOrEmpty(node, SPARE_ANNOTATION));
    }

    /** Returns the pools of these nodes, in order. */
    static List<NodePool> groupIntoPools(List<Node> nodes) {
        return nodes.stream()
                .filter(node -> !annotationOrEmpty(node, POOL_ANNOTATION).isEmpty())
                .collect(Collectors.groupingBy(
                        node -> annotationOrEmpty(node, POOL_ANNOTATION), LinkedHashMap::new, Collectors.toList()))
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

    private static String annotationOrEmpty(Node node, String name) {
        Map<String, String> annotations = node.getMetadata().getAnnotations();
        return annotations == null ? "" : annotations.getOrDefault(name, "");
    }
}
