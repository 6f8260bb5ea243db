package io.davit.registry.crd;

import io.davit.model.json.Json;
import io.davit.model.meta.Meta;
import io.davit.model.name.Labels;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** Warns when a finalizer that is not domain-qualified is added to a custom resource. */
final class FinalizerNames {

    private static final List<String> STANDARD_FINALIZERS = List.of("orphan", "foregroundDeletion", "kubernetes");
    private static final String CONFLICT_HINT = " to avoid accidental conflicts with other finalizer writers";

    private FinalizerNames() {}

    static void warnIfUnqualified(ObjectNode object, @Nullable ObjectNode old, Consumer<String> warn) {
        Set<String> added = new TreeSet<>(Meta.of(object).finalizers());
        if (old != null) {
            Meta.of(old).finalizers().forEach(added::remove);
        }
        for (String name : added) {
            String prefix = "metadata.finalizers: " + Json.quote(name) + ": ";
            Labels.key(name).forEach(problem -> warn.accept(prefix + problem));
            if (!name.contains("/") && !STANDARD_FINALIZERS.contains(name)) {
                warn.accept(prefix + "prefer a domain-qualified finalizer name"
                        + (name.contains(".") ? " including a path (/)" : "") + CONFLICT_HINT);
            }
        }
    }
}
