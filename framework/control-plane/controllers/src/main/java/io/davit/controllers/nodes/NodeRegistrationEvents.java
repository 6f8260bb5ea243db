package io.davit.controllers.nodes;

import io.davit.operator.controller.Cluster;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Records Events when nodes are registered and removed. */
final class NodeRegistrationEvents {

    private final Cluster cluster;

    /** The known nodes by name, without their mutable fields. */
    private final Map<String, Node> nodesByName = new ConcurrentHashMap<>();

    NodeRegistrationEvents(Cluster cluster) {
        this.cluster = cluster;
    }

    void onNodeAdded(Node node) {
        String name = node.getMetadata().getName();
        Node reference = new NodeBuilder()
                .withNewMetadata()
                .withName(name)
                .withUid(node.getMetadata().getUid())
                .endMetadata()
                .build();
        if (!reference.equals(nodesByName.put(name, reference))) {
            recordEvent(reference, "RegisteredNode", "Registered Node");
        }
    }

    void onNodeRemoved(String name) {
        Node node = nodesByName.remove(name);
        if (node != null) {
            recordEvent(node, "RemovingNode", "Removing Node");
        }
    }

    private void recordEvent(Node node, String reason, String description) {
        String name = node.getMetadata().getName();
        String preposition = reason.equals("RemovingNode") ? "from" : "in";
        String message = "Node %s event: %s %s %s Controller".formatted(name, description, name, preposition);
        cluster.events().from(NodeLifecycleController.EVENT_SOURCE).normal(node, reason, message);
    }
}
