package io.davit.registry.admission;

import io.davit.model.GroupVersionResource;
import io.davit.model.error.ApiException;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Applies the overhead and scheduling constraints of a pod's RuntimeClass.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/containers/runtime-class/">Runtime class</a>
 */
public final class RuntimeClass implements AdmissionPlugin {

    private static final GroupVersionResource RUNTIME_CLASSES_RESOURCE =
            new GroupVersionResource("node.k8s.io", "v1", "runtimeclasses");

    private final AdmissionLister admissionLister;

    public RuntimeClass(AdmissionLister admissionLister) {
        this.admissionLister = admissionLister;
    }

    @Override
    public String name() {
        return "RuntimeClass";
    }

    @Override
    public void admit(Attributes attributes) {
        ObjectNode spec = specOfPodBeingCreated(attributes);
        if (spec == null) {
            return;
        }
        ObjectNode runtime = findRuntimeClass(attributes, spec);
        if (runtime == null) {
            return;
        }
        if (runtime.path("overhead").path("podFixed") instanceof ObjectNode cost) {
            JsonNode sent = spec.get("overhead");
            if (sent != null && !sent.equals(cost)) {
                throw forbiddenError(
                        attributes, "pod rejected: Pod's Overhead doesn't match RuntimeClass's defined Overhead");
            }
            spec.set("overhead", cost.deepCopy());
        }
        if (runtime.path("scheduling") instanceof ObjectNode scheduling) {
            applyScheduling(attributes, spec, scheduling);
        }
    }

    @Override
    public void validate(Attributes attributes) {
        ObjectNode spec = specOfPodBeingCreated(attributes);
        if (spec == null || !spec.has("overhead")) {
            return;
        }
        ObjectNode runtime = findRuntimeClass(attributes, spec);
        if (runtime == null || !runtime.path("overhead").has("podFixed")) {
            throw forbiddenError(
                    attributes, "pod rejected: Pod Overhead set without corresponding RuntimeClass defined Overhead");
        }
    }

    private static @Nullable ObjectNode specOfPodBeingCreated(Attributes attributes) {
        ObjectNode pod = attributes.object();
        return attributes.operation() == Operation.CREATE
                        && pod != null
                        && attributes.matchesResource("", "pods")
                        && pod.get("spec") instanceof ObjectNode spec
                ? spec
                : null;
    }

    private @Nullable ObjectNode findRuntimeClass(Attributes attributes, ObjectNode spec) {
        String name = spec.path("runtimeClassName").asString("");
        if (name.isEmpty()) {
            return null;
        }
        ObjectNode found = admissionLister.find(RUNTIME_CLASSES_RESOURCE, name);
        if (found == null) {
            throw forbiddenError(attributes, "pod rejected: RuntimeClass \"" + name + "\" not found");
        }
        return found;
    }

    private static void applyScheduling(Attributes attributes, ObjectNode spec, ObjectNode scheduling) {
        if (scheduling.path("nodeSelector") instanceof ObjectNode desired) {
            ObjectNode selector =
                    spec.get("nodeSelector") instanceof ObjectNode existing ? existing : spec.putObject("nodeSelector");
            desired.properties().forEach(label -> {
                JsonNode podValue = selector.get(label.getKey());
                if (podValue != null && !podValue.equals(label.getValue())) {
                    throw forbiddenError(
                            attributes,
                            "conflict: runtimeClass.scheduling.nodeSelector[" + label.getKey() + "] = "
                                    + label.getValue().asString("") + "; pod.spec.nodeSelector[" + label.getKey()
                                    + "] = " + podValue.asString(""));
                }
                selector.set(label.getKey(), label.getValue());
            });
        }
        if (scheduling.path("tolerations") instanceof ArrayNode classTolerations) {
            ArrayNode tolerations =
                    spec.get("tolerations") instanceof ArrayNode existing ? existing : spec.putArray("tolerations");
            Set<JsonNode> existingTolerations = new HashSet<>(tolerations.values());
            classTolerations.forEach(toleration -> {
                if (existingTolerations.add(toleration)) {
                    tolerations.add(toleration.deepCopy());
                }
            });
        }
    }

    private static ApiException forbiddenError(Attributes attributes, String reason) {
        return attributes.forbidden(reason);
    }
}
