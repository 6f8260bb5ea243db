package io.davit.registry.admission;

import io.davit.model.GroupVersionResource;
import io.davit.model.error.ApiException;
import io.davit.model.meta.Meta;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Resolves a pod's PriorityClass to its priority value, and prevents multiple default classes.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/scheduling-eviction/pod-priority-preemption/">Pod priority and
 *     preemption</a>
 */
public final class Priority implements AdmissionPlugin {

    private static final Set<String> SYSTEM_CLASS_NAMES = Set.of("system-cluster-critical", "system-node-critical");
    private static final GroupVersionResource PRIORITY_CLASSES_RESOURCE =
            new GroupVersionResource("scheduling.k8s.io", "v1", "priorityclasses");
    private static final String PREEMPT_LOWER_PRIORITY = "PreemptLowerPriority";

    private final AdmissionLister admissionLister;

    public Priority(AdmissionLister admissionLister) {
        this.admissionLister = admissionLister;
    }

    @Override
    public String name() {
        return "Priority";
    }

    @Override
    public void admit(Attributes attributes) {
        ObjectNode pod = attributes.object();
        if (attributes.operation() == Operation.CREATE
                && attributes.matchesResource("", "pods")
                && pod != null
                && pod.get("spec") instanceof ObjectNode spec) {
            resolvePriority(attributes, spec);
        }
        if (attributes.operation() == Operation.UPDATE
                && attributes.matchesResource("", "pods")
                && pod != null
                && pod.get("spec") instanceof ObjectNode spec
                && attributes.old() instanceof ObjectNode old) {
            preserveField("priority", spec, old.path("spec"));
            preserveField("preemptionPolicy", spec, old.path("spec"));
        }
    }

    /** Keeps a value that was set on creation if an update omits it. */
    private static void preserveField(String field, ObjectNode spec, JsonNode old) {
        if (!spec.hasNonNull(field) && old.hasNonNull(field)) {
            spec.set(field, old.path(field));
        }
    }

    @Override
    public void validate(Attributes attributes) {
        if (attributes.operation() == Operation.DELETE
                && attributes.matchesResource("scheduling.k8s.io", "priorityclasses")
                && SYSTEM_CLASS_NAMES.contains(attributes.name())) {
            throw forbiddenError(attributes, "this is a system priority class and cannot be deleted");
        }
        ObjectNode object = attributes.object();
        if (object == null
                || !attributes.matchesResource("scheduling.k8s.io", "priorityclasses")
                || !object.path("globalDefault").asBoolean(false)) {
            return;
        }
        String name = Meta.of(object).name();
        for (ObjectNode other : listDefaultClasses()) {
            if (!Meta.of(other).name().equals(name)) {
                throw forbiddenError(
                        attributes,
                        "PriorityClass " + Meta.of(other).name()
                                + " is already marked as default. Only one default can exist");
            }
        }
    }

    private void resolvePriority(Attributes attributes, ObjectNode spec) {
        String className = spec.path("priorityClassName").asString("");
        ObjectNode priorityClass = className.isEmpty()
                ? findLowestDefaultClass()
                : admissionLister.find(PRIORITY_CLASSES_RESOURCE, className);
        if (priorityClass == null && !className.isEmpty()) {
            throw forbiddenError(attributes, "no PriorityClass with name " + className + " was found");
        }
        int priority = priorityClass == null ? 0 : priorityClass.path("value").asInt(0);
        String policy = priorityClass == null
                ? PREEMPT_LOWER_PRIORITY
                : priorityClass.path("preemptionPolicy").asString(PREEMPT_LOWER_PRIORITY);
        if (priorityClass != null && className.isEmpty()) {
            spec.put("priorityClassName", Meta.of(priorityClass).name());
        }
        JsonNode sent = spec.path("priority");
        if (sent.isNumber() && sent.asInt(0) != priority) {
            throw forbiddenError(
                    attributes,
                    "the integer value of priority (" + sent.asInt(0) + ") must not be provided in pod spec;"
                            + " priority admission controller computed " + priority
                            + " from the given PriorityClass name");
        }
        spec.put("priority", priority);
        String sentPolicy = spec.path("preemptionPolicy").asString("");
        if (spec.hasNonNull("preemptionPolicy") && !sentPolicy.equals(policy)) {
            throw forbiddenError(
                    attributes,
                    "the string value of PreemptionPolicy (" + sentPolicy + ") must not be provided in pod spec;"
                            + " priority admission controller computed " + policy
                            + " from the given PriorityClass name");
        }
        spec.put("preemptionPolicy", policy);
    }

    private @Nullable ObjectNode findLowestDefaultClass() {
        ObjectNode lowest = null;
        for (ObjectNode each : listDefaultClasses()) {
            if (lowest == null
                    || each.path("value").asInt(0) < lowest.path("value").asInt(0)) {
                lowest = each;
            }
        }
        return lowest;
    }

    private List<ObjectNode> listDefaultClasses() {
        return admissionLister.list(PRIORITY_CLASSES_RESOURCE).stream()
                .filter(each -> each.path("globalDefault").asBoolean(false))
                .toList();
    }

    private static ApiException forbiddenError(Attributes attributes, String reason) {
        return attributes.forbidden(reason);
    }
}
