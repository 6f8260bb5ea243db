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
    private final DesiredObjects<P> desiredObjects;
    private final Map<String, StepResult> resultsByMethod = new HashMap<>();
    private final List<Finding> findings = new ArrayList<>();

    PreviewReconciliation(OperatorContext<P> operator, P resource) {
        this.operator = operator;
        this.resource = resource;
        this.key = Key.of(resource);
        this.problems = new Problems(Kind.describe(resource));
        this.desiredObjects = new DesiredObjects<>(operator, key, new ArrayList<>());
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
        P defaulted = problems.list().isEmpty() ? Specs.withDefaults(operator, resource, problems) : null;
        desiredObjects.adoptExisting(resource, problems);
        if (defaulted != null && Specs.runChecks(operator, defaulted, problems)) {
            ArgumentResolver arguments = new ArgumentResolver(
                    operator, defaulted, Now.at(operator.clock().now()), resultsByMethod, this::previousResult);
            operator.plan().steps().forEach(step -> previewStep(step, arguments));
            desiredObjects.prune(resource, problems);
        }
        problems.list()
                .forEach(problem -> findings.add(
                        problem.severity() == Severity.WAITING
                                ? Finding.unknown(problem.toString())
                                : Finding.error(problem.toString())));
        return findings;
    }

    private void previewStep(Step step, ArgumentResolver resolver) {
        if (step.role() == Role.EXTERNAL || step.role() == Role.TASK) {
            findings.add(Finding.unknown(step.name() + ": not called, because it has side effects"));
        }
        if (!step.role().hasObjects()) {
            return;
        }
        List<String> unknown = step.inputStepNames()
                .filter(name -> !resultsByMethod.containsKey(name))
                .toList();
        if (!unknown.isEmpty()) {
            findings.add(Finding.unknown(step.name() + ": depends on " + String.join(", ", unknown)));
            return;
        }
        try {
            Object[] arguments = resolver.resolve(step);
            resultsByMethod.put(
                    step.name(),
                    switch (step.role()) {
                        case DESIRED ->
                            new StepResult.Objects(desiredObjects.apply(
                                    step, resource, arguments, resolver.allArgumentsResolved(step, arguments)));
                        case PARTIAL ->
                            new StepResult.Objects(PartialObjects.apply(
                                    operator, key, step, arguments, resultsByMethod, new ArrayList<>()));
                        default -> Reconciliation.resolveRelated(operator, key, step, arguments, problems);
                    });
        } catch (Exception e) {
            problems.addException(step.name(), e);
        }
    }

    private List<?> previousResult(String method) {
        Step step = operator.plan().step(method);
        return step.role() == Role.DESIRED ? operator.dependentCaches().listDependents(key, step) : List.of();
    }
}
