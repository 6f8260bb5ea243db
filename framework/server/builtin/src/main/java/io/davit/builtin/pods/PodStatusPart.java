package io.davit.builtin.pods;

import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.Fill;
import io.davit.builtin.rules.Rules;
import io.davit.model.meta.Meta;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** The {@code status} subresource of a pod. It can also change labels and annotations. */
record PodStatusPart() implements PodPartStrategy.Part {

    @Override
    public void prepare(ObjectNode pod, ObjectNode old) {
        Fill.keep("spec", pod, old);
        Fill.keep("ownerReferences", Meta.of(pod).node(), Meta.of(old).node());
        Fill.keep("deletionTimestamp", Meta.of(pod).node(), Meta.of(old).node());
        ObjectNode status = Fill.object(pod, "status");
        AlphaFields.dropFromStatus(pod, old);
        if (status.path("qosClass").asString("").isEmpty()) {
            Fill.keep("qosClass", status, Fill.existing(old, "status"));
        }
        keepObservedGenerations(status, Fill.existing(old, "status"));
    }

    /** Clients that predate {@code observedGeneration} omit it. Conditions of one type are matched in order. */
    private static void keepObservedGenerations(ObjectNode status, @Nullable ObjectNode oldStatus) {
        keepObservedGeneration(status, oldStatus);
        List<ObjectNode> unmatched = Fill.objects(oldStatus, "conditions");
        for (ObjectNode condition : Fill.objects(status, "conditions")) {
            for (int i = 0; i < unmatched.size(); i++) {
                if (unmatched.get(i).path("type").equals(condition.path("type"))) {
                    keepObservedGeneration(condition, unmatched.remove(i));
                    break;
                }
            }
        }
    }

    private static void keepObservedGeneration(ObjectNode object, @Nullable ObjectNode old) {
        if (Field.of(object).get("observedGeneration").isZero()) {
            Fill.keep("observedGeneration", object, old);
        }
    }

    @Override
    public void check(Field pod, Field old, Rules rules) {
        PodStrategy.annotationUpdate(pod, old, rules);
        PodStatusRules.check(pod, old, rules);
    }
}
