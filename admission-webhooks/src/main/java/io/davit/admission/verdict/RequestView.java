package io.davit.admission.verdict;

import io.davit.model.json.Json;
import io.davit.model.meta.Meta;
import io.davit.policy.MatchedVersion;
import io.davit.policy.PolicyRequest;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** A request by the same user in the same namespace as another, but for other objects. */
final class RequestView extends ForwardingRequest {

    private final MatchedVersion requestVersion;
    private final ObjectNode object;
    private final @Nullable ObjectNode oldObject;
    private @Nullable ObjectNode workload;

    /** @param oldObject null for a create request */
    RequestView(
            PolicyRequest request, MatchedVersion requestVersion, ObjectNode object, @Nullable ObjectNode oldObject) {
        super(request);
        this.requestVersion = requestVersion;
        this.object = object;
        this.oldObject = oldObject;
    }

    /** Returns the request that would create an object of the same resource. */
    static RequestView asCreate(PolicyRequest request, ObjectNode object) {
        return request instanceof RequestView view && view.workload != null
                ? ofTemplate(request, view.workload, object)
                : new RequestView(request, request.requestVersion(), object, null);
    }

    /** Returns the request that would create a pod from a workload's template. */
    static RequestView ofTemplate(PolicyRequest request, ObjectNode workload, ObjectNode pod) {
        RequestView view = new RequestView(request, Workload.POD_VERSION, pod, null);
        view.workload = workload;
        return view;
    }

    static boolean isTemplate(PolicyRequest request) {
        return request instanceof RequestView view && view.workload != null;
    }

    /** Returns the workload whose template a request stands for, or else the request's own object. */
    static ObjectNode workloadOf(PolicyRequest request) {
        if (request instanceof RequestView view && view.workload != null) {
            return view.workload;
        }
        return Optional.ofNullable(request.object(request.requestVersion()))
                .or(() -> Optional.ofNullable(request.oldObject(request.requestVersion())))
                .orElseGet(Json::object);
    }

    /** Returns the request that would update an object of the same resource without changing it. */
    static RequestView asNoOpUpdate(PolicyRequest request, ObjectNode object) {
        return new RequestView(request, request.requestVersion(), object, object);
    }

    @Override
    public String operation() {
        return oldObject == null ? "CREATE" : "UPDATE";
    }

    @Override
    public MatchedVersion requestVersion() {
        return requestVersion;
    }

    @Override
    public List<MatchedVersion> equivalentVersions() {
        return requestVersion.equals(super.requestVersion()) ? super.equivalentVersions() : List.of();
    }

    @Override
    public String subresource() {
        return oldObject == null ? "" : super.subresource();
    }

    @Override
    public Map<String, String> namespaceLabels() {
        return ReviewedRequest.isNamespace(requestVersion.resource()) ? labels() : super.namespaceLabels();
    }

    @Override
    public Map<String, String> labels() {
        return Meta.of(object).labels();
    }

    @Override
    public @Nullable Map<String, String> oldLabels() {
        return oldObject == null ? null : Meta.of(oldObject).labels();
    }

    @Override
    public ObjectNode object(MatchedVersion version) {
        return object;
    }

    @Override
    public @Nullable ObjectNode oldObject(MatchedVersion version) {
        return oldObject;
    }

    @Override
    public ObjectNode options() {
        return operation().equals(super.operation())
                ? super.options()
                : Json.object().put("apiVersion", "meta.k8s.io/v1").put("kind", "CreateOptions");
    }
}
