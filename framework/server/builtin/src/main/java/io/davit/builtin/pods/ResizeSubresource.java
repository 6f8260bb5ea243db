package io.davit.builtin.pods;

import io.davit.builtin.rules.Defaulting;
import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/** The {@code resize} subresource of a pod, which changes container resources and resize policies. */
record ResizeSubresource() implements PodSubresourceStrategy.PodSubresource {

    private static final List<String> CONTAINER_FIELDS = List.of("containers", "initContainers");

    @Override
    public void prepareForUpdate(ObjectNode pod, ObjectNode old) {
        ObjectNode requested = pod.deepCopy();
        PodSubresourceStrategy.resetToOldPod(pod, old);
        for (String list : CONTAINER_FIELDS) {
            List<ObjectNode> retained = Defaulting.objectsInList(pod.path("spec"), list);
            List<ObjectNode> resized = Defaulting.objectsInList(requested.path("spec"), list);
            if (!containerNames(retained).equals(containerNames(resized))) {
                // Validation rejects it.
                Defaulting.copyField(
                        list, Defaulting.ensureObject(pod, "spec"), Defaulting.objectOrNull(requested, "spec"));
                continue;
            }
            for (int i = 0; i < retained.size(); i++) {
                Defaulting.copyField("resources", retained.get(i), resized.get(i));
                Defaulting.copyField("resizePolicy", retained.get(i), resized.get(i));
            }
        }
    }

    private static List<String> containerNames(List<ObjectNode> containers) {
        return containers.stream()
                .map(container -> container.path("name").asString(""))
                .toList();
    }

    @Override
    public void validateUpdate(Field pod, Field old, FieldValidator fieldValidator) {
        if (PodResizeRules.rejectIfNotResizable(old, fieldValidator)) {
            return;
        }
        PodStrategy.validateMetadataAndSpec(pod, pod.get("metadata").get("name").text(), fieldValidator);
        PodResizeRules.validatePodResize(pod.get("spec"), old, fieldValidator);
    }
}
