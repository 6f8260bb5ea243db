package io.davit.admission.verdict;

import io.davit.cel.Authorizer;
import io.davit.model.json.Json;
import io.davit.model.meta.Meta;
import io.davit.policy.MatchedVersion;
import io.davit.policy.PolicyRequest;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * A request by the same user in the same namespace as another, but for other objects.
 *
 * @param old null for a create request
 */
record RequestView(
        PolicyRequest request,
        MatchedVersion itself,
        List<MatchedVersion> equivalents,
        String subresource,
        ObjectNode object,
        @Nullable ObjectNode old)
        implements PolicyRequest {

    /** Returns the request that would create an object of the same resource. */
    static RequestView creating(PolicyRequest request, ObjectNode object) {
        return new RequestView(request, request.itself(), request.equivalents(), "", object, null);
    }

    /** Returns the request that would update an object of the same resource without changing it. */
    static RequestView keeping(PolicyRequest request, ObjectNode object) {
        return new RequestView(request, request.itself(), request.equivalents(), request.subresource(), object, object);
    }

    @Override
    public String operation() {
        return old == null ? "CREATE" : "UPDATE";
    }

    @Override
    public String name() {
        return request.name();
    }

    @Override
    public String namespace() {
        return request.namespace();
    }

    @Override
    public boolean hasNamespace() {
        return request.hasNamespace();
    }

    @Override
    public Map<String, String> namespaceLabels() {
        return ReviewedRequest.isNamespace(itself.resource()) ? labels() : request.namespaceLabels();
    }

    @Override
    public @Nullable ObjectNode namespaceObject() {
        return request.namespaceObject();
    }

    @Override
    public Map<String, String> labels() {
        return Meta.of(object).labels();
    }

    @Override
    public @Nullable Map<String, String> oldLabels() {
        return old == null ? null : Meta.of(old).labels();
    }

    @Override
    public ObjectNode object(MatchedVersion version) {
        return object;
    }

    @Override
    public @Nullable ObjectNode oldObject(MatchedVersion version) {
        return old;
    }

    @Override
    public ObjectNode options() {
        return operation().equals(request.operation())
                ? request.options()
                : Json.object().put("apiVersion", "meta.k8s.io/v1").put("kind", "CreateOptions");
    }

    @Override
    public boolean dryRun() {
        return request.dryRun();
    }

    @Override
    public ObjectNode userInfo() {
        return request.userInfo();
    }

    @Override
    public Authorizer authorizer() {
        return request.authorizer();
    }
}
