package io.davit.admission.verdict;

import io.davit.admission.known.ParamResolver;
import io.davit.admission.verdict.Result.Violation;
import io.davit.admission.verdict.WorkloadOwnerResolver.Owner;
import io.davit.model.meta.Meta;
import io.davit.policy.PolicyRequest;
import io.davit.policy.ResourceRule;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/** Finds the violations of a policy that a request does not introduce, because the old object or an owner has them. */
record ExistingViolations(Validator validator, PolicyRequest request, ParamResolver paramResolver) {

    /** Turns denials into warnings if they already exist and may be kept. */
    List<Violation> downgradeToWarnings(List<Violation> violations) {
        if (violations.stream().noneMatch(each -> each.action() == Action.Deny)) {
            return violations;
        }
        List<Violation> existing = toleratedViolations();
        // That the policy cannot be evaluated says nothing about the old object.
        boolean anyMessage = !validator.options().comparesMessages()
                && existing.stream().anyMatch(each -> each.cause() == Result.Cause.POLICY);
        return violations.stream()
                .map(each -> each.action() == Action.Deny
                                && (anyMessage || existing.contains(each))
                                && (each.cause() == Result.Cause.POLICY || CleanupUpdates.isCleanupUpdate(request))
                        ? new Violation(Action.Warn, each.message(), each.reason(), each.cause())
                        : each)
                .toList();
    }

    private List<Violation> toleratedViolations() {
        boolean allowed = validator.options().allowsExistingViolations();
        ObjectNode old = request.oldObject(request.requestVersion());
        if (old != null && request.operation().equals("UPDATE")) {
            if (CleanupUpdates.isCleanupUpdate(request)) {
                return evaluate(RequestView.asNoOpUpdate(request, old));
            }
            return allowed ? evaluate(RequestView.asCreate(request, old)) : List.of();
        }
        return allowed
                ? ReviewedRequest.resolveOwners(request).stream()
                        .flatMap(owner -> violationsOfOwner(owner).stream())
                        .toList()
                : List.of();
    }

    /** A workload whose updates the policy does not check could acquire any violation, so it passes on none. */
    private List<Violation> violationsOfOwner(Owner owner) {
        if (validator.constraints().rules().stream().noneMatch(rule -> coversCreateAndUpdate(rule, owner))
                || evaluate(owner.createRequest(request)).isEmpty()) {
            return List.of();
        }
        return ownerAndTemplateViolations(owner);
    }

    private static boolean coversCreateAndUpdate(ResourceRule rule, Owner owner) {
        return rule.matchesCreate(owner.workload().resource(), true)
                && (rule.operations().contains("UPDATE") || rule.operations().contains("*"));
    }

    /** Returns the violations of an owner and of its template, under the name of the request's object, which messages may contain. */
    List<Violation> ownerAndTemplateViolations(Owner owner) {
        ObjectNode renamed = owner.object().deepCopy();
        Meta.of(renamed)
                .name(Meta.of(Objects.requireNonNull(request.object(request.requestVersion())))
                        .name());
        PolicyRequest workload = new RequestView(request, owner.version(), renamed, null);
        return Stream.concat(
                        Stream.of(workload), Stream.ofNullable(owner.workload().podCreateRequest(workload)))
                .flatMap(each -> evaluate(each).stream())
                .toList();
    }

    private List<Violation> evaluate(PolicyRequest other) {
        Validator.ResultBeforeExceptions result = validator.evaluate(validator.effectiveRequest(other), paramResolver);
        return result == null ? List.of() : result.violations();
    }
}
