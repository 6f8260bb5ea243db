package io.davit.admission.verdict;

import io.davit.admission.builtin.CheckableKind;
import io.davit.model.GroupVersionKind;
import io.davit.model.GroupVersionResource;
import io.davit.model.error.ApiException;
import io.davit.model.json.Json;
import io.davit.policy.MatchedVersion;
import io.davit.policy.PolicyRequest;
import io.davit.policy.ResourceRule;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A built-in resource with a pod template.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/workloads/pods/#pod-templates">Pod templates</a>
 */
enum Workload {
    CRONJOBS("batch", "/spec/jobTemplate/spec/template"),
    DAEMONSETS("apps", "/spec/template"),
    DEPLOYMENTS("apps", "/spec/template"),
    JOBS("batch", "/spec/template"),
    REPLICASETS("apps", "/spec/template"),
    REPLICATIONCONTROLLERS("", "/spec/template"),
    STATEFULSETS("apps", "/spec/template");

    static final MatchedVersion POD_VERSION =
            new MatchedVersion(new GroupVersionResource("", "v1", "pods"), new GroupVersionKind("", "v1", "Pod"));

    private final GroupVersionResource resource;
    private final JsonPointer templatePointer;

    Workload(String group, String template) {
        this.resource = new GroupVersionResource(group, "v1", name().toLowerCase(Locale.ROOT));
        this.templatePointer = JsonPointer.compile(template);
    }

    /** Returns the workload that a request is for. */
    static Optional<Workload> of(PolicyRequest request) {
        return Stream.of(values())
                .filter(each -> each.resource.equals(request.requestVersion().resource()))
                .findFirst();
    }

    boolean hasImmutableTemplate() {
        return this == JOBS;
    }

    GroupVersionResource resource() {
        return resource;
    }

    JsonPointer templatePointer() {
        return templatePointer;
    }

    /**
     * Returns whether a request writes this resource, and its template may be mutated. A Deployment finds its
     * ReplicaSet by comparing templates, and would keep creating new ones.
     */
    boolean canMutateTemplate(PolicyRequest request) {
        ObjectNode workload = request.object(request.requestVersion());
        return workload != null
                && request.requestVersion().resource().equals(resource)
                && switch (this) {
                    case REPLICASETS, REPLICATIONCONTROLLERS ->
                        workload.at("/metadata/ownerReferences")
                                .valueStream()
                                .noneMatch(owner -> owner.path("controller").asBoolean(false));
                    default -> true;
                };
    }

    /** Returns the rule that matches the writes that can change a template. */
    ResourceRule toResourceRule() {
        return new ResourceRule(
                List.of("CREATE", "UPDATE"),
                List.of(resource.group()),
                List.of(resource.version()),
                List.of(resource.resource()),
                "*",
                List.of());
    }

    /**
     * Returns the request that would create a pod from the template, or null if the request does not write a new
     * template of this resource. The pod has the workload's name, and the defaults that only pods get.
     */
    @Nullable
    PolicyRequest podCreateRequest(PolicyRequest request) {
        if (!request.requestVersion().resource().equals(resource)
                || !request.subresource().isEmpty()) {
            return null;
        }
        ObjectNode workload = request.object(request.requestVersion());
        ObjectNode old = request.oldObject(request.requestVersion());
        if (workload == null
                || !(workload.at(templatePointer) instanceof ObjectNode written)
                || (old != null && written.equals(old.at(templatePointer)))) {
            return null;
        }
        return RequestView.ofTemplate(request, workload, podFromTemplate(workload, written));
    }

    private static ObjectNode podFromTemplate(ObjectNode workload, ObjectNode template) {
        ObjectNode pod = Json.object().put("apiVersion", "v1").put("kind", "Pod");
        ObjectNode metadata = pod.putObject("metadata");
        copyFields(template.path("metadata"), metadata, "labels", "annotations", "finalizers");
        copyFields(workload.path("metadata"), metadata, "name", "generateName", "namespace");
        copyFields(template, pod, "spec");
        try {
            return CheckableKind.of(POD_VERSION.kind()).orElseThrow().withDefaults(pod);
        } catch (ApiException e) {
            // A newer Kubernetes release may accept a value that this one cannot decode.
            return pod;
        }
    }

    private static void copyFields(JsonNode from, ObjectNode to, String... fields) {
        for (String field : fields) {
            if (from.hasNonNull(field)) {
                to.set(field, from.get(field));
            }
        }
    }
}
