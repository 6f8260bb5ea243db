package io.davit.policy;

import io.davit.model.error.ApiException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** One evaluation of a policy: the policy with one of its bindings and one parameter object, or the configuration error that prevents it. */
public sealed interface PolicyInvocation<P extends Policy> {

    P policy();

    /**
     * An invocation that can be evaluated.
     *
     * @param matchedVersion the version to which objects are converted
     * @param param null if there is none
     */
    record Ready<P extends Policy>(
            P policy,
            PolicyBinding binding,
            MatchedVersion matchedVersion,
            @Nullable ObjectNode param) implements PolicyInvocation<P> {

        /**
         * Evaluates the policy's match conditions.
         *
         * @param request the request, which conditions see under its own resource and without a namespace object
         */
        public MatchConditionResult evaluateMatchConditions(PolicyRequest request) {
            if (policy.matchConditions().isEmpty()) {
                return new MatchConditionResult.Matched();
            }
            Function<String, @Nullable Object> activation = new PolicyActivation(
                    request, matchedVersion, request.requestVersion().resource(), null, param);
            return MatchConditionResult.evaluate(policy.matchConditions(), policy.variables(), activation);
        }

        /** Returns the CEL variables other than the policy's own {@code variables}. */
        Function<String, @Nullable Object> activation(PolicyRequest request) {
            return new PolicyActivation(
                    request, matchedVersion, matchedVersion.resource(), request.namespaceObject(), param);
        }
    }

    /**
     * The policy or binding is misconfigured.
     *
     * @param binding null if the error is in the policy
     * @param reason the error
     */
    record Misconfigured<P extends Policy>(
            P policy, @Nullable PolicyBinding binding, String reason) implements PolicyInvocation<P> {}

    /** Returns all invocations for a request, in the order of policies and bindings. */
    static <P extends Policy> List<PolicyInvocation<P>> forRequest(
            List<BoundPolicy<P>> policies, PolicyRequest request, ParamSource params) {
        List<PolicyInvocation<P>> all = new ArrayList<>();
        policies.forEach(bound -> collectInvocations(bound, request, params, all));
        return all;
    }

    private static <P extends Policy> void collectInvocations(
            BoundPolicy<P> bound, PolicyRequest request, ParamSource params, List<PolicyInvocation<P>> invocations) {
        P policy = bound.policy();
        MatchedVersion matchedVersion;
        ParamSource.ParamLister paramLister;
        try {
            matchedVersion = match(policy.matchConstraints(), request);
            if (matchedVersion == null) {
                return;
            }
            paramLister = policy.paramKind() == null ? null : params.listerFor(policy.paramKind());
        } catch (MisconfiguredPolicyException e) {
            invocations.add(new Misconfigured<>(policy, null, "failed to configure policy: " + e.reason()));
            return;
        }
        for (PolicyBinding binding : bound.bindings()) {
            try {
                if (match(binding.matchResources(), request) != null) {
                    for (ObjectNode param : resolveParams(paramLister, binding, request)) {
                        invocations.add(new Ready<>(policy, binding, matchedVersion, param));
                    }
                }
            } catch (MisconfiguredPolicyException e) {
                invocations.add(new Misconfigured<>(policy, binding, "failed to configure binding: " + e.reason()));
            }
        }
    }

    private static @Nullable MatchedVersion match(MatchConstraints constraint, PolicyRequest request)
            throws MisconfiguredPolicyException {
        try {
            return constraint.match(request);
        } catch (ApiException e) {
            throw new MisconfiguredPolicyException(e.message());
        }
    }

    /** Returns the parameter objects, where a null element means no parameter. */
    private static List<@Nullable ObjectNode> resolveParams(
            ParamSource.@Nullable ParamLister paramLister, PolicyBinding binding, PolicyRequest request)
            throws MisconfiguredPolicyException {
        ParamReference reference = binding.paramRef();
        return paramLister == null || reference == null
                ? Collections.singletonList(null)
                : Collections.unmodifiableList(paramLister.find(reference, request.namespace()));
    }
}
