package io.davit.scheduler.autoscaler;

import io.fabric8.kubernetes.api.model.Node;
import java.util.List;

/**
 * Nodes that are alike but for their names.
 *
 * @param least how many there always are
 * @param nodes all that there can be, as they are when they have just registered
 */
public record NodeGroup(String name, int least, List<Node> nodes) {

    public NodeGroup {
        nodes = List.copyOf(nodes);
    }

    int most() {
        return nodes.size();
    }

    boolean has(String node) {
        return nodes.stream().anyMatch(each -> each.getMetadata().getName().equals(node));
    }
}
