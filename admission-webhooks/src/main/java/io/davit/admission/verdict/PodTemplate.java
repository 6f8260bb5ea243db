package io.davit.admission.verdict;

import io.davit.policy.PolicyRequest;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The pod template in a write of a workload, which policies see and mutate as the creation of a pod. */
public final class PodTemplate {

    private final Workload workloadType;
    private final ObjectNode workload;
    private final PolicyRequest podCreateRequest;

    PodTemplate(Workload workloadType, PolicyRequest request, PolicyRequest podCreateRequest) {
        this.workloadType = workloadType;
        this.workload = Objects.requireNonNull(request.object(request.requestVersion()));
        this.podCreateRequest = podCreateRequest;
    }

    public ObjectNode pod() {
        return Objects.requireNonNull(podCreateRequest.object(Workload.POD_VERSION));
    }

    /** Returns the request that would create a pod for the workload. */
    public PolicyRequest createRequest(ObjectNode pod) {
        return RequestView.asCreate(podCreateRequest, pod);
    }

    /** Returns a copy of the workload whose template has the changes that were made to {@link #pod()}. */
    public ObjectNode applyToWorkload(ObjectNode mutated) {
        ObjectNode copy = workload.deepCopy();
        ObjectNode template = copy.withObject(workloadType.templatePointer());
        ObjectNode changed = mutated.deepCopy();
        removeDefaults(changed.path("spec"), pod().path("spec"), template.path("spec"));
        template.set("spec", changed.get("spec"));
        for (String field : List.of("labels", "annotations", "finalizers")) {
            if (changed.path("metadata").has(field)) {
                template.withObjectProperty("metadata")
                        .set(field, changed.path("metadata").get(field));
            } else if (template.get("metadata") instanceof ObjectNode metadata) {
                metadata.remove(field);
            }
        }
        return copy;
    }

    /** Removes the unchanged defaults that only pods get, such as the requests that are copied from limits. */
    private static void removeDefaults(JsonNode mutated, JsonNode defaulted, JsonNode written) {
        if (mutated instanceof ObjectNode fields) {
            defaulted.forEachEntry((name, value) -> {
                if (!written.has(name) && value.equals(fields.get(name))) {
                    fields.remove(name);
                } else {
                    removeDefaults(fields.path(name), value, written.path(name));
                }
            });
        } else if (mutated.isArray() && !defaulted.equals(written)) {
            for (int i = 0; i < defaulted.size(); i++) {
                for (JsonNode item : mutated) {
                    if (isSameContainerOrPort(item, defaulted.path(i))) {
                        removeDefaults(item, defaulted.path(i), written.path(i));
                    }
                }
            }
        }
    }

    private static boolean isSameContainerOrPort(JsonNode one, JsonNode other) {
        return Stream.of("name", "containerPort", "protocol")
                .allMatch(key -> one.path(key).equals(other.path(key)));
    }
}
