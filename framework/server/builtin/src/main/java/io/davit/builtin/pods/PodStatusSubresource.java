package io.davit.builtin.pods;

import io.davit.builtin.rules.Defaulting;
import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.model.meta.Meta;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** The {@code status} subresource of a pod. It can also change labels and annotations. */
record PodStatusSubresource() implements PodSubresourceStrategy.PodSubresource {

    @Override
    public void prepareForUpdate(ObjectNode pod, ObjectNode old) {
        Defaulting.copyField("spec", pod, old);
        Defaulting.copyField(
                "ownerReferences", Meta.of(pod).node(), Meta.of(old).node());
        Defaulting.copyField(
                "deletionTimestamp", Meta.of(pod).node(), Meta.of(old).node());
        ObjectNode status = Defaulting.ensureObject(pod, "status");
        AlphaFields.dropFromStatus(pod, old);
        if (status.path("qosClass").asString("").isEmpty()) {
            Defaulting.copyField("qosClass", status, Defaulting.objectOrNull(old, "status"));
        }
        preserveObservedGenerations(status, Defaulting.objectOrNull(old, "status"));
    }

    /** Clients that predate {@code observedGeneration} omit it. Conditions of one type are matched in order. */
    private static void preserveObservedGenerations(ObjectNode status, @Nullable ObjectNode oldStatus) {
        preserveObservedGeneration(status, oldStatus);
        List<ObjectNode> unmatched = Defaulting.objectsInList(oldStatus, "conditions");
        for (ObjectNode condition : Defaulting.objectsInList(status, "conditions")) {
            for (int i = 0; i < unmatched.size(); i++) {
                if (unmatched.get(i).path("type").equals(condition.path("type"))) {
                    preserveObservedGeneration(condition, unmatched.remove(i));
                    break;
                }
            }
        }
    }

    private static void preserveObservedGeneration(ObjectNode object, @Nullable ObjectNode old) {
        if (Field.of(object).get("observedGeneration").isZeroValue()) {
            Defaulting.copyField("observedGeneration", object, old);
        }
    }

    @Override
    public void validateUpdate(Field pod, Field old, FieldValidator fieldValidator) {
        PodStrategy.validateAnnotationUpdate(pod, old, fieldValidator);
        PodStatusRules.validateStatusUpdate(pod, old, fieldValidator);
    }
}
