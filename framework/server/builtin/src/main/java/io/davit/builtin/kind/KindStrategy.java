package io.davit.builtin.kind;

import io.davit.builtin.rules.Defaulting;
import io.davit.builtin.rules.SemanticEquality;
import io.davit.kinds.Strategy;
import io.davit.model.error.FieldErrors;
import io.davit.model.json.Json;
import io.davit.model.meta.Meta;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * The base class of most strategies. It implements common behavior, selected by {@link Trait}s, so that subclasses add
 * only what is specific to their kind.
 */
public abstract class KindStrategy implements Strategy {

    /** A common behavior that a kind can opt into. */
    public enum Trait {
        /**
         * The status is reset on create, ignored in updates of the main resource, and written through {@code status}.
         */
        STATUS,
        /** Like {@link #STATUS}, but the {@code status} subresource cannot change metadata. */
        STATUS_ONLY,
        /** {@code metadata.generation} is incremented when the content changes. */
        GENERATION
    }

    private static final List<String> PRESERVED_METADATA_FIELDS = List.of(
            "labels",
            "annotations",
            "finalizers",
            "ownerReferences",
            "generation",
            "deletionTimestamp",
            "deletionGracePeriodSeconds");

    private final Function<String, List<String>> nameValidator;
    private final Set<Trait> traits;

    /**
     * @param nameValidator returns the validation errors of a name
     */
    protected KindStrategy(Function<String, List<String>> nameValidator, Trait... traits) {
        this.nameValidator = nameValidator;
        this.traits = Set.of(traits);
    }

    @Override
    public final void prepareForCreate(ObjectNode object) {
        if (hasStatusSubresource()) {
            object.set("status", newStatus());
        }
        if (traits.contains(Trait.GENERATION)) {
            Meta.of(object).generation(1);
        }
        beforeCreate(object);
    }

    @Override
    public final void prepareForUpdate(ObjectNode object, ObjectNode old) {
        if (hasStatusSubresource()) {
            Defaulting.copyField("status", object, old);
        }
        beforeUpdate(object, old);
        if (traits.contains(Trait.GENERATION)) {
            long generation = Meta.of(old).generation();
            Meta.of(object).generation(hasContentChanged(object, old) ? generation + 1 : generation);
        }
    }

    /** Returns the initial status of a new object. */
    protected ObjectNode newStatus() {
        return Json.object();
    }

    /** A hook that runs before an object is created. */
    protected void beforeCreate(ObjectNode object) {}

    /** A hook that runs before an update of the main resource. */
    protected void beforeUpdate(ObjectNode object, ObjectNode old) {}

    /** A hook that runs before an update of the {@code status} subresource. */
    protected void beforeStatusUpdate(ObjectNode object, ObjectNode old) {}

    protected void validateStatus(ObjectNode object, ObjectNode old, FieldErrors errors) {}

    /** Returns whether an update increments the generation. */
    protected boolean hasContentChanged(ObjectNode object, ObjectNode old) {
        return !SemanticEquality.equal(object.get("spec"), old.get("spec"));
    }

    @Override
    public List<String> checkName(String name, boolean prefix) {
        return nameValidator.apply(prefix ? maskTrailingDash(name) : name);
    }

    @Override
    public @Nullable Strategy subresource(String name) {
        return name.equals("status") && hasStatusSubresource() ? new StatusStrategy(this) : null;
    }

    private boolean hasStatusSubresource() {
        return traits.contains(Trait.STATUS) || traits.contains(Trait.STATUS_ONLY);
    }

    /** Masks a trailing dash, which {@code generateName} may have because a suffix is appended. */
    static String maskTrailingDash(String name) {
        return name.length() > 1 && name.endsWith("-") ? name.substring(0, name.length() - 1) + "a" : name;
    }

    /**
     * The strategy for the {@code status} subresource, which changes only the status and, if the kind allows it, the
     * metadata.
     */
    private record StatusStrategy(KindStrategy parentStrategy) implements Strategy {

        @Override
        public void setDefaults(ObjectNode object) {
            parentStrategy.setDefaults(object);
        }

        @Override
        public void prepareForUpdate(ObjectNode object, ObjectNode old) {
            for (String field : List.copyOf(object.propertyNames())) {
                if (!field.equals("status") && !field.equals("metadata")) {
                    Defaulting.copyField(field, object, old);
                }
            }
            old.propertyNames().stream()
                    .filter(field -> !field.equals("status") && !object.has(field))
                    .toList()
                    .forEach(field -> Defaulting.copyField(field, object, old));
            if (parentStrategy.traits.contains(Trait.STATUS_ONLY)) {
                ObjectNode metadata = Meta.of(object).node();
                PRESERVED_METADATA_FIELDS.forEach(field ->
                        Defaulting.copyField(field, metadata, Meta.of(old).node()));
            }
            if (parentStrategy.traits.contains(Trait.GENERATION)) {
                Defaulting.copyField(
                        "generation", Meta.of(object).node(), Meta.of(old).node());
            }
            parentStrategy.beforeStatusUpdate(object, old);
        }

        @Override
        public void validateUpdate(ObjectNode object, ObjectNode old, FieldErrors errors) {
            parentStrategy.validateStatus(object, old, errors);
        }

        @Override
        public void addWarnings(ObjectNode object, @Nullable ObjectNode old, Consumer<String> warn) {
            // A status update does not change the spec, so there are no new warnings.
        }

        @Override
        public List<String> checkName(String name, boolean prefix) {
            return parentStrategy.checkName(name, prefix);
        }
    }
}
