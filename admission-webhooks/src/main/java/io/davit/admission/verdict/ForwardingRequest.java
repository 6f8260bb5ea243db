package io.davit.admission.verdict;

import io.davit.cel.Authorizer;
import io.davit.policy.MatchedVersion;
import io.davit.policy.PolicyRequest;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** Delegates to another request. */
abstract class ForwardingRequest implements PolicyRequest {

    private final PolicyRequest request;

    ForwardingRequest(PolicyRequest request) {
        this.request = request;
    }

    /** Returns the request from which another was derived. */
    static ReviewedRequest origin(PolicyRequest request) {
        return request instanceof ForwardingRequest derived ? origin(derived.request) : (ReviewedRequest) request;
    }

    @Override
    public String operation() {
        return request.operation();
    }

    @Override
    public MatchedVersion requestVersion() {
        return request.requestVersion();
    }

    @Override
    public List<MatchedVersion> equivalentVersions() {
        return request.equivalentVersions();
    }

    @Override
    public String subresource() {
        return request.subresource();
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
        return request.namespaceLabels();
    }

    @Override
    public @Nullable ObjectNode namespaceObject() {
        return request.namespaceObject();
    }

    @Override
    public @Nullable Map<String, String> labels() {
        return request.labels();
    }

    @Override
    public @Nullable Map<String, String> oldLabels() {
        return request.oldLabels();
    }

    @Override
    public @Nullable ObjectNode object(MatchedVersion version) {
        return request.object(version);
    }

    @Override
    public @Nullable ObjectNode oldObject(MatchedVersion version) {
        return request.oldObject(version);
    }

    @Override
    public ObjectNode options() {
        return request.options();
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
