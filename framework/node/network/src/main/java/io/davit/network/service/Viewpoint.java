package io.davit.network.service;

import io.fabric8.kubernetes.api.model.Node;
import java.util.Map;
import java.util.Objects;

/**
 * The node whose proxy rules apply to a connection.
 *
 * @param zone empty if the node has no zone
 */
public record Viewpoint(String node, String zone) {

    /** An unspecified node. */
    public static final Viewpoint ANY = new Viewpoint("", "");

    public static Viewpoint of(Node node) {
        return new Viewpoint(
                node.getMetadata().getName(),
                Objects.requireNonNullElse(node.getMetadata().getLabels(), Map.<String, String>of())
                        .getOrDefault("topology.kubernetes.io/zone", ""));
    }
}
