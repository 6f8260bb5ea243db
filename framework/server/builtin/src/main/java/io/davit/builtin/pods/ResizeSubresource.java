package io.davit.builtin.pods;

import io.davit.builtin.rules.Defaulting;
import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/** The {@code resize} subresource of a pod, which changes container resources and resize policies. */
record ResizeSubresource() implements PodSubresourceStrategy.PodSubresource {

    private static final List<String> LISTS = List.of("containers", "initContainers");

    @Override
    public void prepare(ObjectNode pod, ObjectNode old) {
        ObjectNode asked = pod.deepCopy();
        PodSubresourceStrategy.restore(pod, old);
        for (String list : LISTS) {
            List<ObjectNode> kept = Defaulting.objects(pod.path("spec"), list);
            List<ObjectNode> resized = Defaulting.objects(asked.path("spec"), list);
            if (!names(kept).equals(names(resized))) {
                // Validation rejects it.
                Defaulting.keep(list, Defaulting.object(pod, "spec"), Defaulting.existing(asked, "spec"));
                continue;
            }
            for (int i = 0; i < kept.size(); i++) {
                Defaulting.keep("resources", kept.get(i), resized.get(i));
                Defaulting.keep("resizePolicy", kept.get(i), resized.get(i));
            }
        }
    }

    private static List<String> names(List<ObjectNode> containers) {
        return containers.stream()
                .map(container -> container.path("name").asString(""))
                .toList();
    }

    @Override
    public void check(Field pod, Field old, FieldValidator fieldValidator) {
        if (PodResizeRules.impossible(old, fieldValidator)) {
            return;
        }
        PodStrategy.metadataAndSpec(pod, pod.get("metadata").get("name").text(), fieldValidator);
        PodResizeRules.check(pod.get("spec"), old, fieldValidator);
    }
}
