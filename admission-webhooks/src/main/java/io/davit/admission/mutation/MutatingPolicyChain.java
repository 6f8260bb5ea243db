package io.davit.admission.mutation;

import io.davit.admission.builtin.CheckableKind;
import io.davit.admission.known.KnownObjects;
import io.davit.admission.known.ParamResolver;
import io.davit.admission.verdict.Action;
import io.davit.admission.verdict.Cleanup;
import io.davit.admission.verdict.Mutator;
import io.davit.admission.verdict.PodTemplate;
import io.davit.admission.verdict.PolicySet;
import io.davit.admission.verdict.Result;
import io.davit.admission.verdict.ReviewedRequest;
import io.davit.model.GroupVersionKind;
import io.davit.model.error.ApiException;
import io.davit.model.error.Reason;
import io.davit.model.json.Json;
import io.davit.patch.JsonPatch;
import io.davit.patch.typed.Type;
import io.davit.policy.ApplyConfigurationMerger;
import io.davit.policy.Invocation;
import io.davit.policy.MatchConditionResult;
import io.davit.policy.MatchedVersion;
import io.davit.policy.MutatingPolicy;
import io.davit.policy.MutatingPolicy.Mutation;
import io.davit.policy.MutationEvaluator;
import io.davit.policy.MutationException;
import io.davit.policy.PolicyRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * Applies mutating policies to a request's object, with the API server's ordering and reinvocation.
 *
 * @see <a href="https://kubernetes.io/docs/reference/access-authn-authz/mutating-admission-policy/">Mutating Admission
 *     Policy</a>
 */
public final class MutatingPolicyChain {

    private static final Result.Violation NOT_IDEMPOTENT = new Result.Violation(
            Action.Warn,
            "the mutation is not idempotent, so it is applied to the pods but not to their template",
            Reason.INVALID);

    private final PolicySet policies;
    private final ParamResolver params;
    private final ReviewedRequest request;
    private final Types types;
    private final List<Result> results = new ArrayList<>();

    /** Provides the schemas for merging apply configurations. */
    public interface Types {

        Optional<Type> of(MatchedVersion version);
    }

    /** @param onTemplate whether the invocation matched the request's pod template instead of its object */
    private record Call(Mutator mutator, Invocation<MutatingPolicy> invocation, boolean onTemplate) {}

    /** The outcome of an invocation. A mutation that fails does not undo the others. */
    private record Mutated(ObjectNode object, List<String> failures) {}

    private MutatingPolicyChain(PolicySet policies, ReviewedRequest request, KnownObjects known, Types types) {
        this.policies = policies;
        this.params = policies.params(known);
        this.request = request;
        this.types = types;
    }

    /**
     * Mutates the request's object. A result has a violation if its policy failed and its failure policy is not {@code
     * Ignore}.
     */
    public static List<Result> apply(PolicySet policies, ReviewedRequest request, KnownObjects known, Types types) {
        MutatingPolicyChain chain = new MutatingPolicyChain(policies, request, known, types);
        chain.invokeAll(any -> true).forEach(chain::invoke);
        return chain.results;
    }

    /** Like {@link #apply}, but invokes only the chosen policies, and each only once. */
    public static List<Result> applyOnce(
            PolicySet policies, ReviewedRequest request, KnownObjects known, Types types, Predicate<Mutator> chosen) {
        MutatingPolicyChain chain = new MutatingPolicyChain(policies, request, known, types);
        chain.invokeAll(chosen);
        return chain.results;
    }

    /** Returns the invocations to repeat. A mutation must not keep an object from being deleted. */
    private List<Call> invokeAll(Predicate<Mutator> chosen) {
        if (request.object(request.sent()) == null || Cleanup.is(request)) {
            return List.of();
        }
        // As in the API server, policies are matched before any mutation.
        List<Call> calls = new ArrayList<>();
        for (Mutator each : policies.mutators(request.itself().resource().groupResource())) {
            if (chosen.test(each) && request.isFor(each.constraints())) {
                match(each, calls);
            }
        }
        List<Call> again = new ArrayList<>();
        for (Call each : calls) {
            if (invoke(each) && each.invocation().policy().reinvoked()) {
                again.add(each);
            }
        }
        return again;
    }

    private void match(Mutator mutator, List<Call> into) {
        PodTemplate template = mutator.template(request);
        PolicyRequest subject = template == null ? request : template.creating(template.pod());
        List<Invocation<MutatingPolicy>> invocations = Invocation.all(List.of(mutator.bound()), subject, params);
        String exception = invocations.isEmpty() ? "" : policies.exception(mutator.name(), request, subject);
        if (exception.isEmpty()) {
            invocations.forEach(each -> into.add(new Call(mutator, each, template != null)));
        } else if (!mutator.pinsDigests()) {
            results.add(new Result(mutator.name(), List.of(), exception, Map.of(), 0));
        }
    }

    /** Invokes a policy and returns whether it applied to the request. */
    private boolean invoke(Call call) {
        long began = System.nanoTime();
        List<Result.Violation> violations = call.onTemplate() ? mutateTemplate(call) : mutateObject(call);
        // The result of a policy that verifies images is that of its validation.
        if (violations != null && !call.mutator().pinsDigests()) {
            results.add(new Result(call.mutator().name(), violations, "", Map.of(), System.nanoTime() - began));
        }
        return violations != null;
    }

    private @Nullable List<Result.Violation> mutateObject(Call call) {
        Mutated mutated = mutated(call, Objects.requireNonNull(request.object(request.sent())), object -> {
            request.replace(object);
            return request;
        });
        if (mutated == null) {
            return null;
        }
        request.replace(mutated.object());
        return violations(call, mutated);
    }

    /** The policy will also be invoked for the template's pods, so it must accept its own result unchanged. */
    private @Nullable List<Result.Violation> mutateTemplate(Call call) {
        PodTemplate template = call.mutator().template(request);
        Mutated once = template == null ? null : mutated(call, template.pod(), template::creating);
        if (template == null || once == null) {
            return null;
        }
        List<Result.Violation> violations = violations(call, once);
        if (violations.isEmpty() && !Json.same(once.object(), template.pod())) {
            boolean stillMatches = !Invocation.all(
                            List.of(call.mutator().bound()), template.creating(once.object()), params)
                    .isEmpty();
            Mutated twice = stillMatches ? mutated(call, once.object(), template::creating) : null;
            if (twice != null && !(violations(call, twice).isEmpty() && Json.same(twice.object(), once.object()))) {
                return List.of(NOT_IDEMPOTENT);
            }
            request.replace(template.workloadWith(once.object()));
        }
        return violations;
    }

    /**
     * Returns null if a match condition is false.
     *
     * @param requests returns the request that writes an object
     */
    private @Nullable Mutated mutated(Call call, ObjectNode object, Function<ObjectNode, PolicyRequest> requests) {
        return switch (call.invocation()) {
            case Invocation.Impossible<MutatingPolicy> impossible -> new Mutated(object, List.of(impossible.why()));
            case Invocation.Ready<MutatingPolicy> ready ->
                switch (ready.conditions(requests.apply(object))) {
                    case MatchConditionResult.DoNotHold _ -> null;
                    case MatchConditionResult.Fail(String why) -> new Mutated(object, List.of(why));
                    case MatchConditionResult.Hold _ ->
                        applyMutations(
                                ready,
                                object,
                                requests.andThen(each -> call.mutator().provided(each, params)));
                };
        };
    }

    private Mutated applyMutations(
            Invocation.Ready<MutatingPolicy> invocation,
            ObjectNode object,
            Function<ObjectNode, PolicyRequest> requests) {
        ObjectNode current = object;
        List<String> failures = new ArrayList<>();
        for (Mutation mutation : invocation.policy().mutations()) {
            try {
                current = withDefaults(invocation.as().kind(), changed(mutation, invocation, requests.apply(current)));
            } catch (MutationException e) {
                failures.add(e.why());
            }
        }
        return new Mutated(current, failures);
    }

    private ObjectNode changed(Mutation mutation, Invocation.Ready<MutatingPolicy> invocation, PolicyRequest subject)
            throws MutationException {
        ObjectNode object = Objects.requireNonNull(subject.object(invocation.as()));
        return switch (mutation) {
            case Mutation.Apply apply -> {
                ObjectNode configuration = MutationEvaluator.configuration(apply, invocation, subject);
                GroupVersionKind kind = invocation.as().kind();
                Type type = types.of(invocation.as()).orElseThrow(() -> ApplyConfigurationMerger.unknownType(kind));
                yield ApplyConfigurationMerger.merge(type, kind, object, configuration);
            }
            case Mutation.Patch patch ->
                switch (JsonPatch.of(MutationEvaluator.operations(patch, invocation, subject))
                        .tryOn(object)) {
                    case JsonPatch.Result.Patched(ObjectNode patched) -> patched;
                    // a failed test operation means that the patch does not apply
                    case JsonPatch.Result.TestFailed _ -> object;
                    case JsonPatch.Result.Unfit(String why) -> throw new MutationException("JSON Patch: " + why);
                };
        };
    }

    /** Applies defaults, so that later policies see them on fields that earlier ones added. */
    private static ObjectNode withDefaults(GroupVersionKind kind, ObjectNode object) throws MutationException {
        try {
            return CheckableKind.of(kind)
                    .map(builtIn -> builtIn.withDefaults(object))
                    .orElse(object);
        } catch (ApiException e) {
            throw new MutationException(e.message());
        }
    }

    private static List<Result.Violation> violations(Call call, Mutated mutated) {
        return call.invocation().policy().ignoresFailures()
                ? List.of()
                : mutated.failures().stream()
                        .map(why -> new Result.Violation(Action.Deny, why, Reason.INVALID))
                        .toList();
    }
}
