package io.davit.builtin.pods;

import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.Fill;
import io.davit.builtin.rules.Rules;
import io.davit.model.meta.Meta;
import tools.jackson.databind.node.ObjectNode;

/** A pod's status, as its kubelet writes it. Labels and annotations may change with it. */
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
    }

    @Override
    public void check(Field pod, Field old, Rules rules) {
        PodStrategy.annotationUpdate(pod, old, rules);
        PodStatusRules.check(pod, old, rules);
    }
}
