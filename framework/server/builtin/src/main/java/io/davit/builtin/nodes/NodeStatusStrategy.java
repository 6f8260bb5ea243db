package io.davit.builtin.nodes;

import io.davit.builtin.kind.SubresourceStrategy;
import io.davit.builtin.rules.Defaulting;
import io.davit.model.error.FieldErrors;
import tools.jackson.databind.node.ObjectNode;

/**
 * The strategy for a Node's {@code status} subresource, which preserves the spec and otherwise behaves like a normal
 * update.
 */
final class NodeStatusStrategy extends SubresourceStrategy {

    private final NodeStrategy nodeStrategy;

    NodeStatusStrategy(NodeStrategy nodeStrategy) {
        super(nodeStrategy);
        this.nodeStrategy = nodeStrategy;
    }

    @Override
    public void prepareForUpdate(ObjectNode object, ObjectNode old) {
        Defaulting.copyField("spec", object, old);
        if (!old.path("status").hasNonNull("config")) {
            Defaulting.ensureObject(object, "status").remove("config");
        }
    }

    @Override
    public void validateUpdate(ObjectNode object, ObjectNode old, FieldErrors errors) {
        nodeStrategy.validateUpdate(object, old, errors);
    }
}
