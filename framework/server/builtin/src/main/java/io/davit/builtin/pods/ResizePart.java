package io.davit.builtin.pods;

import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.Fill;
import io.davit.builtin.rules.Rules;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/** The {@code resize} subresource of a pod, which changes container resources and resize policies. */
record ResizePart() implements PodPartStrategy.Part {

    private static final List<String> LISTS = List.of("containers", "initContainers");

    @Override
    public void prepare(ObjectNode pod, ObjectNode old) {
        ObjectNode asked = pod.deepCopy();
        PodPartStrategy.restore(pod, old);
        for (String list : LISTS) {
            List<ObjectNode> kept = Fill.objects(pod.path("spec"), list);
            List<ObjectNode> resized = Fill.objects(asked.path("spec"), list);
            if (!names(kept).equals(names(resized))) {
                // Validation rejects it.
                Fill.keep(list, Fill.object(pod, "spec"), Fill.existing(asked, "spec"));
                continue;
            }
            for (int i = 0; i < kept.size(); i++) {
                Fill.keep("resources", kept.get(i), resized.get(i));
                Fill.keep("resizePolicy", kept.get(i), resized.get(i));
            }
        }
    }

    private static List<String> names(List<ObjectNode> containers) {
        return containers.stream()
                .map(container -> container.path("name").asString(""))
                .toList();
    }

    @Override
    public void check(Field pod, Field old, Rules rules) {
        if (PodResizeRules.impossible(old, rules)) {
            return;
        }
        PodStrategy.metadataAndSpec(pod, pod.get("metadata").get("name").text(), rules);
        PodResizeRules.check(pod.get("spec"), old, rules);
    }
}
