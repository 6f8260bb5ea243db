package io.davit.admission.mutation;

import io.davit.admission.builtin.CheckableKind;
import io.davit.admission.known.KnownObjects;
import io.davit.admission.verdict.Action;
import io.davit.admission.verdict.Cleanup;
import io.davit.admission.verdict.PolicySet;
import io.davit.admission.verdict.Result;
import io.davit.admission.verdict.ReviewedRequest;
import io.davit.model.GroupVersionKind;
import io.davit.model.error.ApiException;
import io.davit.model.error.Reason;
import io.davit.patch.JsonPatch;
import io.davit.patch.typed.Type;
import io.davit.policy.ApplyConfigurationMerger;
import io.davit.policy.BoundPolicy;
import io.davit.policy.Invocation;
import io.davit.policy.MatchConditionResult;
import io.davit.policy.MatchedVersion;
import io.davit.policy.MutatingPolicy;
import io.davit.policy.MutatingPolicy.Mutation;
import io.davit.policy.MutationEvaluator;
import io.davit.policy.MutationException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import tools.jackson.databind.node.ObjectNode;

/**
 * Applies mutating policies to a request's object, with the API server's ordering and reinvocation.
 *
 * @see <a href="https://kubernetes.io/docs/reference/access-authn-authz/mutating-admission-policy/">Mutating Admission
 *     Policy</a>
 */
public final class MutatingPolicyChain {

    private final ReviewedRequest request;
    private final Types types;
    private final List<Result> results = new ArrayList<>();

    /** Provides the schemas for merging apply configurations. */
    public interface Types {

        Optional<Type> of(MatchedVersion version);
    }

    private MutatingPolicyChain(ReviewedRequest request, Types types) {
        this.request = request;
        this.types = types;
    }

    /**
     * Mutates the request's object. A result has a violation if its policy failed and its failure policy is not {@code
     * Ignore}.
     */
    public static List<Result> apply(PolicySet policies, ReviewedRequest request, KnownObjects known, Types types) {
        MutatingPolicyChain chain = new MutatingPolicyChain(request, types);
        chain.invokeAll(policies, known, any -> true).forEach(chain::invoke);
        return chain.results;
    }

    /** Like {@link #apply}, but invokes only the chosen policies, and each only once. */
    public static List<Result> applyOnce(
            PolicySet policies,
            ReviewedRequest request,
            KnownObjects known,
            Types types,
            Predicate<MutatingPolicy> chosen) {
        MutatingPolicyChain chain = new MutatingPolicyChain(request, types);
        chain.invokeAll(policies, known, chosen);
        return chain.results;
    }

    /** Returns the invocations to repeat. A mutation must not keep an object from being deleted. */
    private List<Invocation.Ready<MutatingPolicy>> invokeAll(
            PolicySet policies, KnownObjects known, Predicate<MutatingPolicy> chosen) {
        if (request.object(request.sent()) == null || Cleanup.is(request)) {
            return List.of();
        }
        List<BoundPolicy<MutatingPolicy>> bound =
                policies.mutators(request.itself().resource().groupResource()).stream()
                        .filter(each -> chosen.test(each.policy())
                                && request.isFor(each.policy().constraint()))
                        .toList();
        List<Invocation.Ready<MutatingPolicy>> again = new ArrayList<>();
        for (Invocation<MutatingPolicy> each : Invocation.all(bound, request, policies.params(known))) {
            switch (each) {
                case Invocation.Impossible<MutatingPolicy> impossible ->
                    record(impossible.policy(), List.of(impossible.why()), System.nanoTime());
                case Invocation.Ready<MutatingPolicy> ready -> {
                    if (invoke(ready) && ready.policy().reinvoked()) {
                        again.add(ready);
                    }
                }
            }
        }
        return again;
    }

    /** Invokes a policy and returns whether its match conditions held. */
    private boolean invoke(Invocation.Ready<MutatingPolicy> invocation) {
        long began = System.nanoTime();
        MatchConditionResult conditions = invocation.conditions(request);
        if (conditions instanceof MatchConditionResult.Fail(String why)) {
            record(invocation.policy(), List.of(why), began);
        }
        if (!(conditions instanceof MatchConditionResult.Hold)) {
            return false;
        }
        List<String> failures = new ArrayList<>();
        for (Mutation mutation : invocation.policy().mutations()) {
            try {
                request.replace(withDefaults(changed(mutation, invocation)));
            } catch (MutationException e) {
                failures.add(e.why());
            }
        }
        record(invocation.policy(), failures, began);
        return true;
    }

    private ObjectNode changed(Mutation mutation, Invocation.Ready<MutatingPolicy> invocation)
            throws MutationException {
        ObjectNode object = Objects.requireNonNull(request.object(invocation.as()));
        return switch (mutation) {
            case Mutation.Apply apply -> {
                ObjectNode configuration = MutationEvaluator.configuration(apply, invocation, request);
                GroupVersionKind kind = invocation.as().kind();
                Type type = types.of(invocation.as()).orElseThrow(() -> ApplyConfigurationMerger.unknownType(kind));
                yield ApplyConfigurationMerger.merge(type, kind, object, configuration);
            }
            case Mutation.Patch patch ->
                switch (JsonPatch.of(MutationEvaluator.operations(patch, invocation, request))
                        .tryOn(object)) {
                    case JsonPatch.Result.Patched(ObjectNode patched) -> patched;
                    // a failed test operation means that the patch does not apply
                    case JsonPatch.Result.TestFailed _ -> object;
                    case JsonPatch.Result.Unfit(String why) -> throw new MutationException("JSON Patch: " + why);
                };
        };
    }

    /** Applies defaults, so that later policies see them on fields that earlier ones added. */
    private ObjectNode withDefaults(ObjectNode object) throws MutationException {
        try {
            return CheckableKind.of(request.sent().kind())
                    .map(kind -> kind.withDefaults(object))
                    .orElse(object);
        } catch (ApiException e) {
            throw new MutationException(e.message());
        }
    }

    private void record(MutatingPolicy policy, List<String> failures, long began) {
        List<Result.Violation> violations = policy.ignoresFailures()
                ? List.of()
                : failures.stream()
                        .map(why -> new Result.Violation(Action.Deny, why, Reason.INVALID))
                        .toList();
        results.add(new Result(policy.name(), violations, "", Map.of(), System.nanoTime() - began));
    }
}
