package io.davit.operator.runtime.reconcile;

import io.davit.operator.Now;
import io.davit.operator.cache.Key;
import io.davit.operator.plan.Role;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.preview.Finding;
import io.davit.operator.runtime.status.Problem.Severity;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The part of a {@link Reconciliation} that determines dependent objects. It calls no method that has side effects or
 * depends on one, and writes neither the status nor finalizers.
 */
final class PreviewReconciliation<P extends HasMetadata> {

    private final OperatorContext<P> operator;
    private final P resource;
    private final Key key;
    private final Problems problems;
    private final DesiredObjects<P> desired;
    private final Map<String, StepResult> results = new HashMap<>();
    private final List<Finding> findings = new ArrayList<>();

    PreviewReconciliation(OperatorContext<P> operator, P resource) {
        this.operator = operator;
        this.resource = resource;
        this.key = Key.of(resource);
        this.problems = new Problems(Kind.describe(resource));
        this.desired = new DesiredObjects<>(operator, key, new ArrayList<>());
    }

    /** Returns the errors and what remains unknown. The operator's client records the writes. */
    List<Finding> run() {
        if (resource.isMarkedForDeletion()) {
            return List.of(Finding.unknown("the resource is being deleted"));
        }
        if (Annotations.isTrue(resource, Reconciliation.PAUSED_ANNOTATION)) {
            return List.of(Finding.unknown("reconciliation is paused"));
        }
        UnreadableObjects.findProblem(null, resource).ifPresent(problems::add);
        P complete = problems.problems().isEmpty() ? Specs.withDefaults(operator, resource, problems) : null;
        desired.claimExisting(resource, problems);
        if (complete != null && Specs.runChecks(operator, complete, problems)) {
            ArgumentResolver arguments = new ArgumentResolver(
                    operator, complete, Now.at(operator.clock().now()), results, this::previousResult);
            operator.plan().steps().forEach(step -> run(step, arguments));
            desired.prune(resource, problems);
        }
        problems.problems()
                .forEach(problem -> findings.add(
                        problem.severity() == Severity.WAITING
                                ? Finding.unknown(problem.toString())
                                : Finding.error(problem.toString())));
        return findings;
    }

    private void run(Step step, ArgumentResolver from) {
        if (step.role() == Role.EXTERNAL || step.role() == Role.TASK) {
            findings.add(Finding.unknown(step.name() + ": not called, because it has side effects"));
        }
        if (!step.role().hasObjects()) {
            return;
        }
        List<String> unknown =
                step.inputNames().filter(name -> !results.containsKey(name)).toList();
        if (!unknown.isEmpty()) {
            findings.add(Finding.unknown(step.name() + ": depends on " + String.join(", ", unknown)));
            return;
        }
        try {
            Object[] arguments = from.resolve(step);
            results.put(
                    step.name(),
                    switch (step.role()) {
                        case DESIRED ->
                            new StepResult.Objects(
                                    desired.apply(step, resource, arguments, from.areResolved(step, arguments)));
                        case PARTIAL ->
                            new StepResult.Objects(
                                    PartialObjects.apply(operator, key, step, arguments, results, new ArrayList<>()));
                        default -> Reconciliation.resolveRelated(operator, key, step, arguments, problems);
                    });
        } catch (Exception e) {
            problems.addException(step.name(), e);
        }
    }

    private List<?> previousResult(String method) {
        Step step = operator.plan().step(method);
        return step.role() == Role.DESIRED ? operator.dependents().listDependents(key, step) : List.of();
    }
}
