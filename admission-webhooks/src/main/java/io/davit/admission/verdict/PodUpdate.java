package io.davit.admission.verdict;

import io.davit.model.json.Json;
import io.davit.policy.PolicyRequest;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * An update of a pod, most of whose spec is immutable. A mutation of such a field would make the API server reject every
 * update of the pods that predate the policy.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/workloads/pods/#pod-update-and-replacement">Pod update and replacement</a>
 */
public record PodUpdate(String subresource, ObjectNode submittedSpec, JsonNode storedSpec) {

    private static final List<String> CONTAINER_LISTS = List.of("containers", "initContainers");

    /** Captures the pod as the request has it now. Returns empty unless the request updates a pod. */
    public static Optional<PodUpdate> of(PolicyRequest request) {
        ObjectNode pod = request.object(request.requestVersion());
        ObjectNode old = request.oldObject(request.requestVersion());
        return request.requestVersion().equals(Workload.POD_VERSION)
                        && pod != null
                        && old != null
                        && pod.get("spec") instanceof ObjectNode spec
                ? Optional.of(new PodUpdate(request.subresource(), spec, old.path("spec")))
                : Optional.empty();
    }

    /** Returns the pod with only those mutations of its spec that restore a stored value or that the update may make. */
    public ObjectNode keepPermittedMutations(ObjectNode mutated) {
        if (!(mutated.get("spec") instanceof ObjectNode wanted) || wanted.equals(submittedSpec)) {
            return mutated;
        }
        ObjectNode spec = (ObjectNode)
                TemplateUpdate.restore(submittedSpec, wanted, storedSpec).deepCopy();
        switch (subresource) {
            case "ephemeralcontainers" -> copyNewEphemeralContainers(wanted, spec);
            case "resize" -> {
                copyContainerFields(wanted, spec, "resources", "resizePolicy");
                copyFields(wanted, spec, "resources");
            }
            default -> copyMutableFields(wanted, spec);
        }
        return Json.object().setAll(mutated).set("spec", spec);
    }

    private void copyMutableFields(ObjectNode from, ObjectNode to) {
        copyContainerFields(from, to, "image");
        if (storedSpec
                .path("tolerations")
                .valueStream()
                .allMatch(each -> from.path("tolerations").valueStream().anyMatch(each::equals))) {
            copyFields(from, to, "tolerations");
        }
        if (from.path("activeDeadlineSeconds").asLong(0)
                <= storedSpec.path("activeDeadlineSeconds").asLong(Long.MAX_VALUE)) {
            copyFields(from, to, "activeDeadlineSeconds");
        }
        if (!storedSpec.path("schedulingGates").isEmpty()) {
            copyFields(from, to, "nodeSelector", "affinity");
            if (to.get("schedulingGates") instanceof ArrayNode gates) {
                gates.removeIf(
                        gate -> from.path("schedulingGates").valueStream().noneMatch(gate::equals));
            }
        }
    }

    private void copyNewEphemeralContainers(ObjectNode from, ObjectNode to) {
        if (to.get("ephemeralContainers") instanceof ArrayNode containers) {
            for (int i = storedSpec.path("ephemeralContainers").size(); i < containers.size(); i++) {
                if (TemplateUpdate.counterpart(containers.path(i), i, from.path("ephemeralContainers"))
                        instanceof ObjectNode container) {
                    containers.set(i, container);
                }
            }
        }
    }

    private void copyContainerFields(ObjectNode from, ObjectNode to, String... fields) {
        for (String list : CONTAINER_LISTS) {
            if (to.path(list).size() != storedSpec.path(list).size()) {
                // The client has omitted a sidecar, which only the mutation can put back.
                copyFields(from, to, list);
            }
            for (int i = 0; i < to.path(list).size(); i++) {
                if (to.path(list).path(i) instanceof ObjectNode container) {
                    copyFields(TemplateUpdate.counterpart(container, i, from.path(list)), container, fields);
                }
            }
        }
    }

    private static void copyFields(JsonNode from, ObjectNode to, String... fields) {
        Stream.of(fields)
                .filter(from::has)
                .forEach(field -> to.set(field, from.get(field).deepCopy()));
    }
}
