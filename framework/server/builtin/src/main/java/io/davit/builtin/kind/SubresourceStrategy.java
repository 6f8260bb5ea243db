package io.davit.builtin.kind;

import io.davit.kinds.Strategy;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/** The base class of subresource strategies, which delegate defaults and name validation to the kind's strategy. */
public abstract class SubresourceStrategy implements Strategy {

    private final Strategy kind;

    protected SubresourceStrategy(Strategy kind) {
        this.kind = kind;
    }

    @Override
    public final void setDefaults(ObjectNode object) {
        kind.setDefaults(object);
    }

    @Override
    public final List<String> checkName(String name, boolean prefix) {
        return kind.checkName(name, prefix);
    }
}
