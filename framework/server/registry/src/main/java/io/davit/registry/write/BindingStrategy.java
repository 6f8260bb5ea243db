package io.davit.registry.write;

import io.davit.kinds.Strategy;
import io.davit.model.error.FieldErrors;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/** The strategy for bindings, the only writes that may set a pod's node. Their changes are validated beforehand. */
record BindingStrategy(Strategy delegate) implements Strategy {

    @Override
    public void validateUpdate(ObjectNode object, ObjectNode old, FieldErrors errors) {}

    @Override
    public List<String> checkName(String name, boolean prefix) {
        return delegate.checkName(name, prefix);
    }
}
