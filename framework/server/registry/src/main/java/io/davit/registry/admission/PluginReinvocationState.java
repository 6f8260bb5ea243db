package io.davit.registry.admission;

import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * Tracks which calls of a mutating plugin must be reinvoked because the object changed after them.
 *
 * @param <C> the key that identifies a call
 */
public class PluginReinvocationState<C> {

    private final Set<C> invoked = new HashSet<>();
    private final Set<C> toReinvoke = new HashSet<>();
    private @Nullable ObjectNode lastOutput;

    /** Begins a pass. Changes by other plugins since the first pass count as changes by this one. */
    public void beginPass(Attributes attributes) {
        if (attributes.reinvocation().isReinvocation() && !Objects.equals(lastOutput, attributes.object())) {
            markChanged();
        }
    }

    /** Ends a pass. */
    public void endPass(Attributes attributes) {
        ObjectNode object = attributes.object();
        lastOutput = object == null ? null : object.deepCopy();
    }

    /** Returns whether the second pass must repeat this call. */
    public boolean shouldReinvoke(C call) {
        return toReinvoke.contains(call);
    }

    /** Registers a call for reinvocation if the object changes later. */
    public void recordInvocation(C call) {
        invoked.add(call);
    }

    /** Records that the object changed, which marks the registered calls for reinvocation. */
    public void markChanged() {
        toReinvoke.addAll(invoked);
        invoked.clear();
    }
}
