package io.davit.builtin.kind;

import io.davit.builtin.rules.Defaulting;
import io.davit.kinds.ResourceDefinition;
import io.davit.kinds.Strategy;
import io.davit.model.error.FieldErrors;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * The default strategy. Names are DNS subdomains, and if the kind has a {@code status} subresource, only that can
 * change the status.
 */
final class GenericStrategy implements Strategy {

    private final boolean hasStatusSubresource;

    private GenericStrategy(boolean hasStatusSubresource) {
        this.hasStatusSubresource = hasStatusSubresource;
    }

    static Strategy of(ResourceDefinition definition) {
        return new GenericStrategy(definition.subresource("status") != null);
    }

    @Override
    public void prepareForCreate(ObjectNode object) {
        if (hasStatusSubresource) {
            object.remove("status");
        }
    }

    @Override
    public void prepareForUpdate(ObjectNode object, ObjectNode old) {
        if (hasStatusSubresource) {
            Defaulting.copyField("status", object, old);
        }
    }

    @Override
    public List<String> checkName(String name, boolean prefix) {
        return name.contains("/") ? List.of("may not contain '/'") : List.of();
    }

    @Override
    public @Nullable Strategy subresource(String name) {
        return name.equals("status") && hasStatusSubresource ? new StatusStrategy(this) : null;
    }

    /** The strategy for the {@code status} subresource, which changes only the status and the metadata. */
    private record StatusStrategy(Strategy parentStrategy) implements Strategy {

        @Override
        public void prepareForUpdate(ObjectNode object, ObjectNode old) {
            Defaulting.copyField("spec", object, old);
        }

        @Override
        public void validateUpdate(ObjectNode object, ObjectNode old, FieldErrors errors) {}

        @Override
        public List<String> checkName(String name, boolean prefix) {
            return parentStrategy.checkName(name, prefix);
        }
    }
}
