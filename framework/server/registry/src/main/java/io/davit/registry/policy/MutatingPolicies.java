package io.davit.registry.policy;

import io.davit.model.error.ApiException;
import io.davit.model.error.Cause;
import io.davit.model.error.Reason;
import io.davit.model.json.Json;
import io.davit.model.meta.Meta;
import io.davit.policy.BoundPolicy;
import io.davit.policy.MatchConditionResult;
import io.davit.policy.MutatingPolicy;
import io.davit.policy.MutationException;
import io.davit.policy.PolicyBinding;
import io.davit.policy.PolicyInvocation;
import io.davit.rbac.Authorizer;
import io.davit.registry.admission.AdmissionPlugin;
import io.davit.registry.admission.Attributes;
import io.davit.registry.admission.Operation;
import io.davit.registry.admission.PluginReinvocationState;
import io.davit.registry.resource.Catalog;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * The admission plugin for MutatingAdmissionPolicies.
 *
 * @see <a href="https://kubernetes.io/docs/reference/access-authn-authz/mutating-admission-policy/">Mutating Admission
 *     Policy</a>
 */
public final class MutatingPolicies implements AdmissionPlugin {

    private final Catalog catalog;
    private final Authorizer authorizer;
    private final CachingParamSource paramSource;
    private final PolicyIndex<MutatingPolicy> policyIndex;

    public MutatingPolicies(Catalog catalog, Authorizer authorizer) {
        this.catalog = catalog;
        this.authorizer = authorizer;
        this.paramSource = new CachingParamSource(catalog);
        this.policyIndex = PolicyResources.createIndex(
                catalog, "mutatingadmissionpolicies", "mutatingadmissionpolicybindings", MutatingPolicy::of);
    }

    @Override
    public String name() {
        return "MutatingAdmissionPolicy";
    }

    @Override
    public void admit(Attributes attributes) {
        if (attributes.operation() == Operation.DELETE || attributes.isSystemRequest()) {
            return;
        }
        List<BoundPolicy<MutatingPolicy>> bound =
                policyIndex.boundPolicies(attributes.target().groupResource());
        if (bound.isEmpty()) {
            return;
        }
        VersionedAdmissionRequest request = new VersionedAdmissionRequest(attributes, catalog, authorizer);
        // policies are matched before any mutation
        List<PolicyInvocation<MutatingPolicy>> invocations = PolicyInvocation.forRequest(bound, request, paramSource);
        List<Rejection> rejections = new ArrayList<>();
        for (PolicyInvocation<MutatingPolicy> each : invocations) {
            if (each
                    instanceof
                    PolicyInvocation.Misconfigured<MutatingPolicy>(
                            MutatingPolicy policy,
                            PolicyBinding binding,
                            String reason)) {
                rejections.add(new Rejection(policy, binding, reason, null));
            }
        }
        ReinvocationState reinvocationState =
                attributes.reinvocation().pluginState(ReinvocationState.class, ReinvocationState::new);
        reinvocationState.beginPass(attributes);
        boolean mutated = false;
        for (PolicyInvocation<MutatingPolicy> each : invocations) {
            if (each instanceof PolicyInvocation.Ready<MutatingPolicy> ready) {
                mutated |= invoke(
                        ready, request, attributes.reinvocation().isReinvocation(), reinvocationState, rejections);
            }
        }
        if (mutated) {
            reinvocationState.markChanged();
            attributes.reinvocation().requestReinvocation();
        }
        reinvocationState.endPass(attributes);
        List<Rejection> enforced = rejections.stream()
                .filter(rejection -> !rejection.policy().ignoresFailures())
                .toList();
        if (!enforced.isEmpty()) {
            throw toApiException(enforced, attributes);
        }
    }

    /**
     * Returns whether a mutation was applied, even a no-op one, in which case earlier invocations are marked for
     * reinvocation.
     */
    private boolean invoke(
            PolicyInvocation.Ready<MutatingPolicy> invocation,
            VersionedAdmissionRequest request,
            boolean reinvocation,
            ReinvocationState reinvocationState,
            List<Rejection> rejections) {
        MutatingPolicy policy = invocation.policy();
        MatchConditionResult conditions = invocation.evaluateMatchConditions(request);
        if (conditions instanceof MatchConditionResult.Failed fail) {
            rejections.add(new Rejection(policy, invocation.binding(), fail.reason(), Reason.INVALID));
        }
        if (!(conditions instanceof MatchConditionResult.Matched)
                || (reinvocation && !reinvocationState.shouldReinvoke(InvocationKey.of(invocation)))) {
            return false;
        }
        ObjectNode before = request.object(invocation.matchedVersion());
        if (before == null) {
            return false;
        }
        boolean mutated = mutate(invocation, request, rejections);
        if (!before.equals(request.object(invocation.matchedVersion()))) {
            reinvocationState.markChanged();
        }
        if (policy.reinvokeIfNeeded()) {
            reinvocationState.recordInvocation(InvocationKey.of(invocation));
        }
        return mutated;
    }

    private boolean mutate(
            PolicyInvocation.Ready<MutatingPolicy> invocation,
            VersionedAdmissionRequest request,
            List<Rejection> rejections) {
        Mutator mutator = new Mutator(invocation, request, catalog);
        boolean mutated = false;
        for (MutatingPolicy.Mutation mutation : invocation.policy().mutations()) {
            try {
                mutator.apply(mutation);
                mutated = true;
            } catch (MutationException e) {
                rejections.add(new Rejection(invocation.policy(), invocation.binding(), e.reason(), Reason.INVALID));
            }
        }
        return mutated;
    }

    /** The first denial sets the message and reason, and all denials become causes. The status code is always 403. */
    private static ApiException toApiException(List<Rejection> rejections, Attributes attributes) {
        Rejection first = rejections.getFirst();
        List<Cause> causes = rejections.stream()
                .map(rejection -> new Cause("", rejection.message(), ""))
                .toList();
        return new ApiException(
                first.reason == null ? Reason.FORBIDDEN : first.reason,
                Reason.FORBIDDEN.code(),
                first.message(),
                attributes.forbidden("").details().withCauses(causes));
    }

    private record Rejection(
            MutatingPolicy policy,
            @Nullable PolicyBinding binding,
            String explanation,
            @Nullable Reason reason) {

        String message() {
            String subject = binding == null
                    ? Json.quote(policy.name())
                    : "'" + policy.name() + "' with binding '" + binding.name() + "'";
            return "policy " + subject + " denied request: " + explanation;
        }
    }

    /** A policy with a binding and a parameter. */
    private record InvocationKey(String policy, String binding, String paramNamespace, String paramName) {

        static InvocationKey of(PolicyInvocation.Ready<MutatingPolicy> invocation) {
            Meta param = invocation.param() == null ? null : Meta.of(invocation.param());
            return new InvocationKey(
                    invocation.policy().name(),
                    invocation.binding().name(),
                    param == null ? "" : param.namespace(),
                    param == null ? "" : param.name());
        }
    }

    private static final class ReinvocationState extends PluginReinvocationState<InvocationKey> {}
}
