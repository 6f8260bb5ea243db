package io.davit.registry.admission;

import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * Which calls of a mutating plugin are made once more in the second run of a request, because something was changed after them.
 *
 * @param <C> tells calls apart
 */
public class Rerun<C> {

    private final Set<C> made = new HashSet<>();
    private final Set<C> wanted = new HashSet<>();
    private @Nullable ObjectNode left;

    /** Begins a run of the plugin. What other plugins have changed since the first counts like a change of its own. */
    public void begin(Attributes attributes) {
        if (attributes.reinvocation().isAgain() && !Objects.equals(left, attributes.object())) {
            changed();
        }
    }

    /** Ends a run of the plugin. */
    public void end(Attributes attributes) {
        ObjectNode object = attributes.object();
        left = object == null ? null : object.deepCopy();
    }

    /** Whether the second run makes this call. */
    public boolean wants(C call) {
        return wanted.contains(call);
    }

    /** The call wants to be made again if something changes after it. */
    public void made(C call) {
        made.add(call);
    }

    /** The object is not what it was: what was called before wants to see it again. */
    public void changed() {
        wanted.addAll(made);
        made.clear();
    }
}
