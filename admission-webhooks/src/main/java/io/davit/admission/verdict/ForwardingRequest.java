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

    private final PolicyRequest delegate;

    ForwardingRequest(PolicyRequest delegate) {
        this.delegate = delegate;
    }

    /** Returns the request from which another was derived. */
    static ReviewedRequest unwrap(PolicyRequest request) {
        return request instanceof ForwardingRequest derived ? unwrap(derived.delegate) : (ReviewedRequest) request;
    }

    @Override
    public String operation() {
        return delegate.operation();
    }

    @Override
    public MatchedVersion requestVersion() {
        return delegate.requestVersion();
    }

    @Override
    public List<MatchedVersion> equivalentVersions() {
        return delegate.equivalentVersions();
    }

    @Override
    public String subresource() {
        return delegate.subresource();
    }

    @Override
    public String name() {
        return delegate.name();
    }

    @Override
    public String namespace() {
        return delegate.namespace();
    }

    @Override
    public boolean hasNamespace() {
        return delegate.hasNamespace();
    }

    @Override
    public Map<String, String> namespaceLabels() {
        return delegate.namespaceLabels();
    }

    @Override
    public @Nullable ObjectNode namespaceObject() {
        return delegate.namespaceObject();
    }

    @Override
    public boolean isNamespaceKnown() {
        return delegate.isNamespaceKnown();
    }

    @Override
    public @Nullable Map<String, String> labels() {
        return delegate.labels();
    }

    @Override
    public @Nullable Map<String, String> oldLabels() {
        return delegate.oldLabels();
    }

    @Override
    public @Nullable ObjectNode object(MatchedVersion version) {
        return delegate.object(version);
    }

    @Override
    public @Nullable ObjectNode oldObject(MatchedVersion version) {
        return delegate.oldObject(version);
    }

    @Override
    public ObjectNode options() {
        return delegate.options();
    }

    @Override
    public boolean dryRun() {
        return delegate.dryRun();
    }

    @Override
    public ObjectNode userInfo() {
        return delegate.userInfo();
    }

    @Override
    public Authorizer authorizer() {
        return delegate.authorizer();
    }
}
