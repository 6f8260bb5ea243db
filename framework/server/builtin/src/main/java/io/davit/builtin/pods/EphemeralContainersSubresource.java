package io.davit.builtin.pods;

import io.davit.builtin.rules.Defaulting;
import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.model.error.FieldPath;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The {@code ephemeralcontainers} subresource of a pod.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/workloads/pods/ephemeral-containers/">Ephemeral containers</a>
 */
record EphemeralContainersSubresource() implements PodSubresourceStrategy.PodSubresource {

    @Override
    public void prepareForUpdate(ObjectNode pod, ObjectNode old) {
        JsonNode containers = pod.path("spec").get("ephemeralContainers");
        PodSubresourceStrategy.resetToOldPod(pod, old);
        ObjectNode spec = Defaulting.ensureObject(pod, "spec");
        if (containers == null || containers.isNull()) {
            spec.remove("ephemeralContainers");
        } else {
            spec.set("ephemeralContainers", containers);
        }
        AlphaFields.dropFromSpec(pod, old);
    }

    @Override
    public void validateUpdate(Field pod, Field old, FieldValidator fieldValidator) {
        if (old.get("metadata")
                .get("annotations")
                .getMapValue(PodAnnotationRules.MIRROR_POD_ANNOTATION)
                .isPresent()) {
            fieldValidator.errors().forbidden(FieldPath.of(""), "static pods do not support ephemeral containers");
            return;
        }
        PodStrategy.validateMetadataAndSpec(pod, pod.get("metadata").get("name").text(), fieldValidator);
        PodStrategy.validateAnnotationUpdate(pod, old, fieldValidator);
        PodUpdateRules.validateEphemeralContainers(pod.get("spec"), old.get("spec"), fieldValidator);
    }
}
