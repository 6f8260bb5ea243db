package io.davit.registry.admission.podsecurity;

import io.davit.model.GroupResource;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Extracts the pod templates of workload resources. */
public final class PodTemplates {

    private static final Map<GroupResource, JsonPointer> TEMPLATE_PATHS = Map.of(
            new GroupResource("", "podtemplates"), JsonPointer.compile("/template"),
            new GroupResource("", "replicationcontrollers"), JsonPointer.compile("/spec/template"),
            new GroupResource("apps", "replicasets"), JsonPointer.compile("/spec/template"),
            new GroupResource("apps", "deployments"), JsonPointer.compile("/spec/template"),
            new GroupResource("apps", "statefulsets"), JsonPointer.compile("/spec/template"),
            new GroupResource("apps", "daemonsets"), JsonPointer.compile("/spec/template"),
            new GroupResource("batch", "jobs"), JsonPointer.compile("/spec/template"),
            new GroupResource("batch", "cronjobs"), JsonPointer.compile("/spec/jobTemplate/spec/template"));

    private PodTemplates() {}

    public static boolean hasTemplate(GroupResource resource) {
        return TEMPLATE_PATHS.containsKey(resource);
    }

    /** The template in an object of a resource; null when there is none. */
    public static @Nullable EvaluatedPod find(GroupResource resource, ObjectNode object) {
        JsonPointer pointer = TEMPLATE_PATHS.get(resource);
        JsonNode template = pointer == null ? object.missingNode() : object.at(pointer);
        return EvaluatedPod.isSet(template) ? EvaluatedPod.of(template) : null;
    }
}
