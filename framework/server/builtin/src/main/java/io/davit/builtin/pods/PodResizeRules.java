package io.davit.builtin.pods;

import io.davit.builtin.rules.Defaulting;
import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.builtin.rules.SemanticEquality;
import io.davit.model.error.FieldPath;
import io.davit.model.json.Json;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Validates an in-place resize of a pod's CPU and memory.
 *
 * @see <a href="https://kubernetes.io/docs/tasks/configure-pod-container/resize-container-resources/">Resize CPU and
 *     memory</a>
 */
final class PodResizeRules {

    private static final List<String> RESOURCE_LIST_FIELDS = List.of("requests", "limits");

    private PodResizeRules() {}

    /** Returns whether this pod cannot be resized at all, and if so reports the reason. */
    static boolean rejectIfNotResizable(Field old, FieldValidator fieldValidator) {
        String reason = "";
        if (old.get("metadata")
                .get("annotations")
                .getMapValue(PodAnnotationRules.MIRROR_POD_ANNOTATION)
                .isPresent()) {
            reason = "static pods cannot be resized";
        } else if (old.get("spec").get("os").get("name").textEquals("windows")) {
            reason = "windows pods cannot be resized";
        }
        if (!reason.isEmpty()) {
            fieldValidator.errors().forbidden(FieldPath.of(""), reason);
        }
        return !reason.isEmpty();
    }

    static void validatePodResize(Field spec, Field oldPod, FieldValidator fieldValidator) {
        Field old = oldPod.get("spec");
        String before = oldPod.get("status").get("qosClass").text();
        String retained = before.isEmpty() ? QosClass.compute(old) : before;
        // The stored class may have been computed by an earlier release.
        if (!retained.equals(QosClass.compute(spec)) && !QosClass.compute(old).equals(QosClass.compute(spec))) {
            fieldValidator
                    .errors()
                    .invalid(spec.path(), retained, "Pod QOS Class may not change as a result of resizing");
        }
        if (!nodeSupportsResize(oldPod)) {
            fieldValidator.forbidden(spec, "Pod running on node without support for resize");
        }
        boolean sameContainers = validateContainerOrdering(spec, old, "containers", fieldValidator);
        if (!validateContainerOrdering(spec, old, "initContainers", fieldValidator) || !sameContainers) {
            return;
        }
        validateInitContainers(spec, old, fieldValidator);
        List<Field> containers = spec.get("containers").items();
        for (int i = 0; i < containers.size(); i++) {
            validateContainerResize(
                    containers.get(i), old.get("containers").items().get(i), fieldValidator);
        }
        validateOnlyCpuAndMemoryChanged(spec, old, fieldValidator);
        if (fieldValidator.errors().isEmpty() && !equalExceptResources(spec, old)) {
            fieldValidator.forbidden(spec, "only cpu and memory resources are mutable");
        }
    }

    private static boolean validateContainerOrdering(
            Field spec, Field old, String list, FieldValidator fieldValidator) {
        List<Field> containers = spec.get(list).items();
        List<Field> stored = old.get(list).items();
        if (containers.size() != stored.size()) {
            fieldValidator.forbidden(spec.get(list), list + " may not be added or removed on resize");
            return false;
        }
        boolean same = true;
        for (int i = 0; i < containers.size(); i++) {
            Field name = containers.get(i).get("name");
            if (!name.semanticallyEquals(stored.get(i).get("name"))) {
                fieldValidator.forbidden(name, list + " may not be renamed or reordered on resize");
                same = false;
            }
        }
        return same;
    }

    private static void validateInitContainers(Field spec, Field old, FieldValidator fieldValidator) {
        List<Field> containers = spec.get("initContainers").items();
        for (int i = 0; i < containers.size(); i++) {
            Field before = old.get("initContainers").items().get(i);
            if (Containers.isSidecar(before)) {
                validateContainerResize(containers.get(i), before, fieldValidator);
            }
        }
    }

    private static boolean nodeSupportsResize(Field pod) {
        for (Field status : pod.get("status").get("containerStatuses").items()) {
            if (status.get("state").get("running").isPresent()) {
                return status.get("resources").isPresent();
            }
        }
        return true;
    }

    private static void validateContainerResize(Field container, Field old, FieldValidator fieldValidator) {
        Field now = container.get("resources");
        Field before = old.get("resources");
        if (hasRemovedEntries(now.get("requests"), before.get("requests"))) {
            fieldValidator.forbidden(now.get("requests"), "resource requests cannot be removed");
        }
        if (hasRemovedEntries(now.get("limits"), before.get("limits"))) {
            fieldValidator.forbidden(now.get("limits"), "resource limits cannot be removed");
        }
    }

    private static boolean hasRemovedEntries(Field updated, Field before) {
        return before.entries().stream()
                .anyMatch(entry -> updated.get(entry.key()).isAbsent());
    }

    private static void validateOnlyCpuAndMemoryChanged(Field spec, Field old, FieldValidator fieldValidator) {
        for (String list : List.of("containers", "initContainers")) {
            List<Field> containers = spec.get(list).items();
            for (int i = 0; i < containers.size(); i++) {
                Field before = old.get(list).items().get(i);
                boolean init = list.equals("initContainers");
                if (init && !Containers.isSidecar(before)) {
                    if (!containers.get(i).semanticallyEquals(before)) {
                        fieldValidator.forbidden(spec, "resources for non-sidecar init containers are immutable");
                    }
                } else if (!SemanticEquality.equal(withOldCpuAndMemory(containers.get(i), before), before.value())) {
                    String of = init ? " for sidecar containers" : "";
                    fieldValidator.forbidden(spec, "only cpu and memory resources" + of + " are mutable");
                }
            }
        }
    }

    private static boolean equalExceptResources(Field spec, Field old) {
        ObjectNode now = copyOrEmpty(spec);
        ObjectNode before = copyOrEmpty(old);
        for (String list : List.of("containers", "initContainers")) {
            now.remove(list);
            before.remove(list);
        }
        return SemanticEquality.equal(now, before);
    }

    /** Returns the container with its CPU and memory reset to the old values. */
    private static ObjectNode withOldCpuAndMemory(Field container, Field old) {
        ObjectNode copy = copyOrEmpty(container);
        ObjectNode resources = Defaulting.ensureObject(copy, "resources");
        for (String list : RESOURCE_LIST_FIELDS) {
            JsonNode before = old.get("resources").get(list).value();
            if (!before.isObject()) {
                resources.remove(list);
                continue;
            }
            ObjectNode now = Defaulting.ensureObject(resources, list);
            for (String name : List.of("cpu", "memory")) {
                JsonNode value = before.get(name);
                if (value == null) {
                    now.remove(name);
                } else {
                    now.set(name, value);
                }
            }
            if (now.isEmpty()) {
                resources.remove(list);
            }
        }
        return copy;
    }

    private static ObjectNode copyOrEmpty(Field field) {
        ObjectNode object = field.objectOrNull();
        return object == null ? Json.object() : object.deepCopy();
    }
}
