package io.davit.admission.mutation;

import io.davit.admission.builtin.CheckableKind;
import io.davit.admission.known.KnownObjects;
import io.davit.admission.known.ParamResolver;
import io.davit.admission.verdict.Action;
import io.davit.admission.verdict.CleanupUpdates;
import io.davit.admission.verdict.Mutator;
import io.davit.admission.verdict.PodTemplate;
import io.davit.admission.verdict.PodUpdate;
import io.davit.admission.verdict.PolicySet;
import io.davit.admission.verdict.Result;
import io.davit.admission.verdict.ReviewedRequest;
import io.davit.admission.verdict.TemplateUpdate;
import io.davit.model.GroupVersionKind;
import io.davit.model.error.ApiException;
import io.davit.model.error.Reason;
import io.davit.model.json.Json;
import io.davit.patch.JsonPatch;
import io.davit.patch.typed.Type;
import io.davit.policy.ApplyConfigurationMerger;
import io.davit.policy.MatchConditionResult;
import io.davit.policy.MatchedVersion;
import io.davit.policy.MutatingPolicy;
import io.davit.policy.MutatingPolicy.Mutation;
import io.davit.policy.MutationEvaluator;
import io.davit.policy.MutationException;
import io.davit.policy.PolicyInvocation;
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

    private static final Result.Violation NOT_IDEMPOTENT_VIOLATION = new Result.Violation(
            Action.Warn,
            "the mutation is not idempotent, so it is applied to the pods but not to their template",
            Reason.INVALID);

    private final PolicySet policies;
    private final ParamResolver paramResolver;
    private final ReviewedRequest request;
    private final TypeResolver typeResolver;
    private final Optional<PodUpdate> podUpdate;
    private final List<Result> results = new ArrayList<>();
    private final List<Result> templateResults = new ArrayList<>();

    /** The update before the first mutation of its template as a pod. */
    private @Nullable TemplateUpdate templateUpdate;

    /** Provides the schemas for merging apply configurations. */
    public interface TypeResolver {

        Optional<Type> typeOf(MatchedVersion version);
    }

    /** @param onTemplate whether the invocation matched the request's pod template instead of its object */
    private record MutatorCall(Mutator mutator, PolicyInvocation<MutatingPolicy> invocation, boolean onTemplate) {}

    /** The outcome of an invocation. A mutation that fails does not undo the others. */
    private record MutationResult(ObjectNode object, List<String> failures) {}

    private MutatingPolicyChain(
            PolicySet policies, ReviewedRequest request, KnownObjects knownObjects, TypeResolver typeResolver) {
        this.policies = policies;
        this.paramResolver = policies.paramResolver(knownObjects);
        this.request = request;
        this.podUpdate = PodUpdate.of(request);
        this.typeResolver = typeResolver;
    }

    /**
     * Mutates the request's object. A result has a violation if its policy failed and its failure policy is not {@code
     * Ignore}.
     */
    public static List<Result> apply(
            PolicySet policies, ReviewedRequest request, KnownObjects knownObjects, TypeResolver types) {
        MutatingPolicyChain chain = new MutatingPolicyChain(policies, request, knownObjects, types);
        chain.invokeAll(any -> true).forEach(chain::invoke);
        return chain.finish();
    }

    /** Like {@link #apply}, but invokes only the chosen policies, and each only once. */
    public static List<Result> applyOnce(
            PolicySet policies,
            ReviewedRequest request,
            KnownObjects knownObjects,
            TypeResolver types,
            Predicate<Mutator> selected) {
        MutatingPolicyChain chain = new MutatingPolicyChain(policies, request, knownObjects, types);
        chain.invokeAll(selected);
        return chain.finish();
    }

    /** Mutations that are not applied to a template do not report their failures either. */
    private List<Result> finish() {
        podUpdate.ifPresent(update -> request.replaceObject(
                update.keepPermittedMutations(Objects.requireNonNull(request.object(request.objectVersion())))));
        if (templateUpdate != null) {
            templateUpdate
                    .keepOnlyRestorations(Objects.requireNonNull(request.object(request.objectVersion())))
                    .ifPresent(workload -> {
                        request.replaceObject(workload);
                        results.removeAll(templateResults);
                    });
        }
        return results;
    }

    /** Returns the invocations to repeat. A mutation must not keep an object from being deleted. */
    private List<MutatorCall> invokeAll(Predicate<Mutator> selected) {
        if (request.object(request.objectVersion()) == null || CleanupUpdates.isCleanupUpdate(request)) {
            return List.of();
        }
        // As in the API server, policies are matched before any mutation.
        List<MutatorCall> calls = new ArrayList<>();
        for (Mutator each :
                policies.mutators(request.requestVersion().resource().groupResource())) {
            if (selected.test(each) && request.isInVersionMatchedBy(each.constraints())) {
                collectMatchingCalls(each, calls);
            }
        }
        List<MutatorCall> reinvocations = new ArrayList<>();
        for (MutatorCall each : calls) {
            if (invoke(each) && each.invocation().policy().reinvokeIfNeeded()) {
                reinvocations.add(each);
            }
        }
        return reinvocations;
    }

    private void collectMatchingCalls(Mutator mutator, List<MutatorCall> into) {
        PodTemplate template = mutator.findPodTemplate(request);
        PolicyRequest subject = template == null ? request : template.createRequest(template.pod());
        List<PolicyInvocation<MutatingPolicy>> invocations =
                PolicyInvocation.forRequest(List.of(mutator.boundPolicy()), subject, paramResolver);
        String exception = invocations.isEmpty() ? "" : policies.findException(mutator.name(), request, subject);
        if (exception.isEmpty()) {
            invocations.forEach(each -> into.add(new MutatorCall(mutator, each, template != null)));
        } else if (!mutator.pinsDigests()) {
            results.add(new Result(mutator.name(), List.of(), exception, Map.of(), 0));
        }
    }

    /** Invokes a policy and returns whether it applied to the request. */
    private boolean invoke(MutatorCall call) {
        long startTime = System.nanoTime();
        List<Result.Violation> violations = call.onTemplate() ? mutateTemplate(call) : mutateObject(call);
        // The result of a policy that verifies images is that of its validation.
        if (violations != null && !call.mutator().pinsDigests()) {
            results.add(new Result(call.mutator().name(), violations, "", Map.of(), System.nanoTime() - startTime));
            if (call.onTemplate()) {
                templateResults.add(results.getLast());
            }
        }
        return violations != null;
    }

    private @Nullable List<Result.Violation> mutateObject(MutatorCall call) {
        MutationResult mutated =
                mutate(call, Objects.requireNonNull(request.object(request.objectVersion())), object -> {
                    request.replaceObject(object);
                    return request;
                });
        if (mutated == null) {
            return null;
        }
        request.replaceObject(mutated.object());
        return toViolations(call, mutated);
    }

    /** The policy will also be invoked for the template's pods, so it must accept its own result unchanged. */
    private @Nullable List<Result.Violation> mutateTemplate(MutatorCall call) {
        if (templateUpdate == null) {
            templateUpdate = TemplateUpdate.of(request).orElse(null);
        }
        PodTemplate template = call.mutator().findPodTemplate(request);
        MutationResult first = template == null ? null : mutate(call, template.pod(), template::createRequest);
        if (template == null || first == null) {
            return null;
        }
        List<Result.Violation> violations = toViolations(call, first);
        if (violations.isEmpty() && !Json.same(first.object(), template.pod())) {
            boolean stillMatches = !PolicyInvocation.forRequest(
                            List.of(call.mutator().boundPolicy()),
                            template.createRequest(first.object()),
                            paramResolver)
                    .isEmpty();
            MutationResult second = stillMatches ? mutate(call, first.object(), template::createRequest) : null;
            if (second != null
                    && !(toViolations(call, second).isEmpty() && Json.same(second.object(), first.object()))) {
                return List.of(NOT_IDEMPOTENT_VIOLATION);
            }
            request.replaceObject(template.applyToWorkload(first.object()));
        }
        return violations;
    }

    /**
     * Returns null if a match condition is false.
     *
     * @param requests returns the request that writes an object
     */
    private @Nullable MutationResult mutate(
            MutatorCall call, ObjectNode object, Function<ObjectNode, PolicyRequest> requests) {
        return switch (call.invocation()) {
            case PolicyInvocation.Misconfigured<MutatingPolicy> misconfigured ->
                new MutationResult(object, List.of(misconfigured.reason()));
            case PolicyInvocation.Ready<MutatingPolicy> ready ->
                switch (ready.evaluateMatchConditions(requests.apply(object))) {
                    case MatchConditionResult.NotMatched _ -> null;
                    case MatchConditionResult.Failed(String reason) -> new MutationResult(object, List.of(reason));
                    case MatchConditionResult.Matched _ ->
                        applyMutations(
                                ready,
                                object,
                                requests.andThen(each -> call.mutator().withVariables(each, paramResolver)));
                };
        };
    }

    private MutationResult applyMutations(
            PolicyInvocation.Ready<MutatingPolicy> invocation,
            ObjectNode object,
            Function<ObjectNode, PolicyRequest> requests) {
        ObjectNode current = object;
        List<String> failures = new ArrayList<>();
        for (Mutation mutation : invocation.policy().mutations()) {
            try {
                current = withDefaults(
                        invocation.matchedVersion().kind(),
                        applyMutation(mutation, invocation, requests.apply(current)));
            } catch (MutationException e) {
                failures.add(e.reason());
            }
        }
        return new MutationResult(current, failures);
    }

    private ObjectNode applyMutation(
            Mutation mutation, PolicyInvocation.Ready<MutatingPolicy> invocation, PolicyRequest subject)
            throws MutationException {
        ObjectNode object = Objects.requireNonNull(subject.object(invocation.matchedVersion()));
        return switch (mutation) {
            case Mutation.Apply apply -> {
                ObjectNode configuration = MutationEvaluator.evaluateApplyConfiguration(apply, invocation, subject);
                GroupVersionKind kind = invocation.matchedVersion().kind();
                Type type = typeResolver
                        .typeOf(invocation.matchedVersion())
                        .orElseThrow(() -> ApplyConfigurationMerger.unknownTypeError(kind));
                yield ApplyConfigurationMerger.merge(type, kind, object, configuration);
            }
            case Mutation.Patch patch ->
                switch (JsonPatch.of(MutationEvaluator.evaluateJsonPatch(patch, invocation, subject))
                        .tryOn(object)) {
                    case JsonPatch.Result.Patched(ObjectNode patched) -> patched;
                    // a failed test operation means that the patch does not apply
                    case JsonPatch.Result.TestFailed _ -> object;
                    case JsonPatch.Result.Unfit(String reason) -> throw new MutationException("JSON Patch: " + reason);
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

    private static List<Result.Violation> toViolations(MutatorCall call, MutationResult mutated) {
        return call.invocation().policy().ignoresFailures()
                ? List.of()
                : mutated.failures().stream()
                        .map(reason -> new Result.Violation(Action.Deny, reason, Reason.INVALID))
                        .toList();
    }
}
