package io.davit.admission.verdict;

import io.davit.admission.known.ParamResolver;
import io.davit.admission.verdict.Result.Violation;
import io.davit.admission.verdict.WorkloadOwnerResolver.Owner;
import io.davit.model.meta.Meta;
import io.davit.policy.PolicyRequest;
import io.davit.policy.ResourceRule;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Finds the violations of a policy that a request does not introduce, because the old object or an owner has them. */
record ExistingViolations(Validator validator, PolicyRequest request, ParamResolver paramResolver) {

    /** A request for an object that exists, and its violations. */
    private record Baseline(PolicyRequest request, List<Violation> violations) {}

    /** How a violation relates to those that exist. */
    private sealed interface Comparison {
        record Existing() implements Comparison {}

        record Grown(String addedValues) implements Comparison {}

        record New() implements Comparison {}
    }

    /** Turns denials into warnings if they already exist and may be kept. */
    List<Violation> downgradeToWarnings(List<Violation> violations) {
        if (violations.stream().noneMatch(each -> each.action() == Action.Deny)) {
            return violations;
        }
        List<Baseline> tolerated = toleratedBaselines();
        // That the policy cannot be evaluated says nothing about the old object.
        return violations.stream()
                .map(each -> each.action() == Action.Deny
                                && (each.cause() == Result.Cause.POLICY || CleanupUpdates.isCleanupUpdate(request))
                        ? downgrade(each, tolerated)
                        : each)
                .toList();
    }

    private Violation downgrade(Violation denial, List<Baseline> tolerated) {
        if (!validator.options().comparesMessages()
                && tolerated.stream().anyMatch(ExistingViolations::violatesPolicy)) {
            return denial.asWarning();
        }
        return switch (compare(denial, tolerated)) {
            case Comparison.Existing _ -> denial.asWarning();
            case Comparison.Grown(String added) -> denial.withNote("this adds to the existing violation: " + added);
            case Comparison.New _ -> denial;
        };
    }

    private static boolean violatesPolicy(Baseline baseline) {
        return baseline.violations().stream().anyMatch(each -> each.cause() == Result.Cause.POLICY);
    }

    /** Built-in policies are compared by their offending values, and others by their messages. */
    private Comparison compare(Violation violation, List<Baseline> baselines) {
        if (validator.options().offendingValues() == null) {
            return baselines.stream()
                            .flatMap(each -> each.violations().stream())
                            .anyMatch(each -> hasSameMessage(each, violation))
                    ? new Comparison.Existing()
                    : new Comparison.New();
        }
        Set<List<JsonNode>> existing = new HashSet<>();
        for (Baseline baseline : baselines) {
            if (baseline.violations().stream()
                    .anyMatch(each -> each.action() == violation.action()
                            && each.validation().equals(violation.validation()))) {
                validator
                        .findOffendingValues(violation, baseline.request(), paramResolver)
                        .ifPresent(existing::addAll);
            }
        }
        if (existing.isEmpty()) {
            return new Comparison.New();
        }
        return validator
                .findOffendingValues(violation, request, paramResolver)
                .map(values -> OffendingValues.subtract(values, existing))
                .<Comparison>map(added -> added.isEmpty()
                        ? new Comparison.Existing()
                        : new Comparison.Grown(OffendingValues.describe(added)))
                .orElseGet(Comparison.New::new);
    }

    private static boolean hasSameMessage(Violation one, Violation other) {
        return one.action() == other.action()
                && one.message().equals(other.message())
                && one.reason() == other.reason()
                && one.cause() == other.cause();
    }

    private List<Baseline> toleratedBaselines() {
        boolean allowed = validator.options().allowsExistingViolations();
        ObjectNode old = request.oldObject(request.requestVersion());
        if (old != null && request.operation().equals("UPDATE")) {
            if (CleanupUpdates.isCleanupUpdate(request)) {
                return List.of(evaluate(RequestView.asNoOpUpdate(request, old)));
            }
            return allowed ? List.of(evaluate(RequestView.asCreate(request, old))) : List.of();
        }
        return allowed
                ? ReviewedRequest.resolveOwners(request).stream()
                        .filter(this::passesOnViolations)
                        .flatMap(owner -> ownerAndTemplate(owner).stream())
                        .toList()
                : List.of();
    }

    /** Returns whether an exception for an owner extends to the request's violations. */
    boolean inheritsException(Owner owner, List<Violation> violations) {
        // Anyone can create a compliant pod with any owner, but only its controller can create one that violates.
        if (!owner.isVerified() && !oldObjectViolatesPolicy()) {
            return false;
        }
        if (owner.hasCurrentPodSpec()) {
            return true;
        }
        List<Baseline> ofOwner = ownerAndTemplate(owner);
        return violations.stream().allMatch(each -> compare(each, ofOwner) instanceof Comparison.Existing);
    }

    private boolean oldObjectViolatesPolicy() {
        ObjectNode old = request.oldObject(request.requestVersion());
        return old != null && violatesPolicy(evaluate(RequestView.asCreate(request, old)));
    }

    /** A workload whose updates the policy does not check could acquire any violation, so it passes on none. */
    private boolean passesOnViolations(Owner owner) {
        return validator.constraints().rules().stream().anyMatch(rule -> coversCreateAndUpdate(rule, owner))
                && !evaluate(owner.createRequest(request)).violations().isEmpty();
    }

    private static boolean coversCreateAndUpdate(ResourceRule rule, Owner owner) {
        return rule.matchesCreate(owner.workload().resource(), true)
                && (rule.operations().contains("UPDATE") || rule.operations().contains("*"));
    }

    /** Evaluates an owner and its template, under the name of the request's object, which messages may contain. */
    private List<Baseline> ownerAndTemplate(Owner owner) {
        ObjectNode renamed = owner.object().deepCopy();
        Meta.of(renamed)
                .name(Meta.of(Objects.requireNonNull(request.object(request.requestVersion())))
                        .name());
        PolicyRequest workload = new RequestView(request, owner.version(), renamed, null);
        return Stream.concat(
                        Stream.of(workload), Stream.ofNullable(owner.workload().podCreateRequest(workload)))
                .map(this::evaluate)
                .toList();
    }

    private Baseline evaluate(PolicyRequest other) {
        Validator.ResultBeforeExceptions result = validator.evaluate(validator.effectiveRequest(other), paramResolver);
        return new Baseline(other, result == null ? List.of() : result.violations());
    }
}
