package io.davit.builtin.kind;

import io.davit.kinds.Strategy;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/** The base class of subresource strategies, which delegate defaults and name validation to the kind's strategy. */
public abstract class SubresourceStrategy implements Strategy {

    private final Strategy parentStrategy;

    protected SubresourceStrategy(Strategy parentStrategy) {
        this.parentStrategy = parentStrategy;
    }

    @Override
    public final void setDefaults(ObjectNode object) {
        parentStrategy.setDefaults(object);
    }

    @Override
    public final List<String> checkName(String name, boolean prefix) {
        return parentStrategy.checkName(name, prefix);
    }
}
