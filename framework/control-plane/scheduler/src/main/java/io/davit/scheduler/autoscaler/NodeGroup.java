package io.davit.scheduler.autoscaler;

import io.fabric8.kubernetes.api.model.Node;
import java.util.List;

/**
 * A group of nodes that differ only in name.
 *
 * @param minSize the minimum size
 * @param nodes every node that the group can have, as it is right after registration
 */
public record NodeGroup(String name, int minSize, List<Node> nodes) {

    public NodeGroup {
        nodes = List.copyOf(nodes);
    }

    int maxSize() {
        return nodes.size();
    }

    boolean contains(String nodeName) {
        return nodes.stream().anyMatch(each -> each.getMetadata().getName().equals(nodeName));
    }
}
