package io.davit.builtin.pods;

import io.davit.builtin.kind.SubresourceStrategy;
import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.builtin.rules.SemanticEquality;
import io.davit.kinds.Strategy;
import io.davit.model.error.FieldErrors;
import io.davit.model.meta.Meta;
import tools.jackson.databind.node.ObjectNode;

/** The strategy for a pod subresource. */
final class PodSubresourceStrategy extends SubresourceStrategy {

    private final PodSubresource podSubresource;

    PodSubresourceStrategy(Strategy podStrategy, PodSubresource podSubresource) {
        super(podStrategy);
        this.podSubresource = podSubresource;
    }

    /** Defines which fields a subresource changes, and validates the change. */
    sealed interface PodSubresource permits PodStatusSubresource, EphemeralContainersSubresource, ResizeSubresource {

        /** Resets all fields that the subresource cannot change to their old values. */
        void prepareForUpdate(ObjectNode pod, ObjectNode old);

        void validateUpdate(Field pod, Field old, FieldValidator fieldValidator);
    }

    @Override
    public void prepareForUpdate(ObjectNode pod, ObjectNode old) {
        podSubresource.prepareForUpdate(pod, old);
        long generation = Meta.of(old).generation();
        if (!SemanticEquality.equal(pod.get("spec"), old.get("spec"))) {
            Meta.of(pod).generation(generation + 1);
        } else if (generation > 0) {
            Meta.of(pod).generation(generation);
        }
    }

    @Override
    public void validateUpdate(ObjectNode pod, ObjectNode old, FieldErrors errors) {
        podSubresource.validateUpdate(Field.of(pod), Field.of(old), FieldValidator.reportingTo(errors));
    }

    /**
     * Replaces the content of a pod with that of the old one, except for {@code resourceVersion} and {@code
     * managedFields}.
     */
    static void resetToOldPod(ObjectNode pod, ObjectNode old) {
        String version = Meta.of(pod).resourceVersion();
        ObjectNode managed = Meta.of(pod).node();
        var managers = managed.get("managedFields");
        pod.removeAll();
        old.deepCopy().properties().forEach(field -> pod.set(field.getKey(), field.getValue()));
        Meta.of(pod).resourceVersion(version);
        if (managers != null) {
            Meta.of(pod).node().set("managedFields", managers);
        }
    }
}
