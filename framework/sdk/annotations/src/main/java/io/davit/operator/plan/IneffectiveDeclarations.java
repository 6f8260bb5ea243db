package io.davit.operator.plan;

import io.davit.operator.Desired;
import io.davit.operator.Live;
import io.davit.operator.Operator;
import io.davit.operator.Ready;
import io.davit.operator.Selection;
import io.davit.operator.TargetCluster;
import io.fabric8.kubernetes.client.CustomResource;
import java.lang.reflect.Parameter;
import java.util.List;
import java.util.stream.Stream;

/** Rejects annotations and attributes that would have no effect where they stand, although their author relies on one. */
record IneffectiveDeclarations(Class<?> operatorClass, Class<?> resourceType, List<Step> steps, List<String> errors) {

    void validate() {
        OperatorPlan.findOperatorAnnotation(operatorClass).ifPresent(this::validateOperator);
        for (Step step : steps) {
            switch (step.role()) {
                case RELATED -> validateRelated(step);
                case DESIRED, PARTIAL -> validateDesired(step);
                case DERIVED -> validateTargetSelection(step);
                case CHECK -> validateCheck(operatorClass, step, errors);
                case READY -> validateReadiness(step);
                case REPORTED -> validateReported(step);
                default -> {}
            }
            validateAnyNamespace(step);
            for (int i = 0; i < step.inputs().size(); i++) {
                validateParameter(
                        step, step.method().getParameters()[i], step.inputs().get(i));
            }
        }
    }

    /** A check that returns false, or a list of errors, would accept everything. */
    static void validateCheck(Class<?> owner, Step check, List<String> errors) {
        Class<?> returned = check.method().getReturnType();
        if (returned != void.class && returned != Void.class) {
            errors.add("%s.%s returns a value, which nothing reads; return void, and throw Stalled to reject the object"
                    .formatted(owner.getSimpleName(), check.name()));
        }
    }

    private void validateOperator(Operator settings) {
        if (settings.releaseUnselected() && settings.selector().isEmpty()) {
            errors.add(
                    operatorClass.getSimpleName() + ": releaseUnselected has no effect without a selector; remove it");
        }
        if (settings.orderedTeardown()
                && settings.retired().length == 0
                && steps.stream()
                        .noneMatch(step -> step.role() == Role.DESIRED
                                && !step.desiredAnnotation().keep())) {
            errors.add(operatorClass.getSimpleName()
                    + ": orderedTeardown has no effect, because no object is deleted with the resource; remove it");
        }
    }

    private void validateRelated(Step step) {
        if (step.relatedAnnotation().required()) {
            return;
        }
        List<Input> uses = steps.stream()
                .filter(other -> other.role() != Role.READY)
                .flatMap(other -> other.inputs().stream())
                .filter(input ->
                        resultsOf(input).anyMatch(result -> result.stepName().equals(step.name())))
                .toList();
        if (step.method().getReturnType() == Selection.class) {
            addError(step, ": required = false has no effect on a Selection, which may always be empty; remove it");
        } else if (!uses.isEmpty()
                && uses.stream()
                        .allMatch(input -> input instanceof Input.Result result
                                && result.cardinality() == Shape.Cardinality.ONE)) {
            addError(
                    step,
                    ": required = false has no effect, because every method that takes the object waits for it; take it as "
                            + step.resultShape().orNone());
        }
    }

    private void validateDesired(Step step) {
        Desired desired = step.desiredAnnotation();
        if (desired.partial() && desired.keep()) {
            addError(step, " is partial, so it never deletes objects; remove keep");
        }
    }

    /** In a target, the attribute also permits a Namespace other than the resource's. */
    private void validateAnyNamespace(Step step) {
        if (step.usesAnyNamespace()
                && !step.isInTarget()
                && !step.kinds().isEmpty()
                && step.kinds().stream().noneMatch(OperatorPlan::isNamespaced)) {
            addError(
                    step,
                    ": anyNamespace has no effect, because %s is cluster-scoped; remove it, or let the class implement Namespaced"
                            .formatted(step.kinds().getFirst().getSimpleName()));
        }
    }

    private void validateTargetSelection(Step step) {
        if (step.selectsTarget()
                && step.method().getAnnotation(TargetCluster.class).retired().length == 0
                && steps.stream().noneMatch(other -> other.targetMethod().equals(step.name()))) {
            addError(
                    step,
                    " selects a target for no objects; set in = \"%s\" on their @Desired or @Related method"
                            .formatted(step.name()));
        }
    }

    private void validateReadiness(Step step) {
        step.inputStepNames()
                .filter(name -> hasRole(name, Role.RELATED))
                .filter(name -> steps.stream()
                        .flatMap(other -> other.inputs().stream())
                        .flatMap(IneffectiveDeclarations::resultsOf)
                        .noneMatch(result -> result.stepName().equals(name) && result.requiresReady()))
                .forEach(name -> addError(
                        step,
                        " is never called, because nothing waits for '%s'; take that as a @Ready parameter"
                                .formatted(name)));
    }

    private void validateReported(Step step) {
        if (!CustomResource.class.isAssignableFrom(resourceType)
                && StatusClass.of(resourceType).isConditionOf(step)) {
            addError(
                    step,
                    " returns a condition, but the status of a %s is never written; record an Event instead"
                            .formatted(resourceType.getSimpleName()));
        }
    }

    private void validateParameter(Step step, Parameter parameter, Input input) {
        if (parameter.isAnnotationPresent(Ready.class) && !canWaitForReadiness(step, input)) {
            addError(
                    step,
                    ": @Ready has no effect on '%s', because a method can wait only for the objects of another @Desired or @Related method"
                                    .formatted(parameter.getName())
                            + (step.role() == Role.CLEANUP ? ", and a cleanup never does" : ""));
        }
        if (parameter.isAnnotationPresent(Live.class) && !(input instanceof Input.Live)) {
            addError(step, ": @Live has no effect on '%s'; remove it".formatted(parameter.getName()));
        }
    }

    private boolean canWaitForReadiness(Step step, Input input) {
        return step.role() != Role.CLEANUP
                && step.role() != Role.READY
                && resultsOf(input)
                        .anyMatch(result -> steps.stream()
                                .anyMatch(source -> source.name().equals(result.stepName())
                                        && source.role().hasObjects()));
    }

    private static Stream<Input.Result> resultsOf(Input input) {
        return switch (input) {
            case Input.Result result -> Stream.of(result);
            case Input.OutcomeInput outcome -> Stream.of(outcome.result());
            default -> Stream.empty();
        };
    }

    private boolean hasRole(String method, Role role) {
        return steps.stream().anyMatch(step -> step.name().equals(method) && step.role() == role);
    }

    private void addError(Step step, String message) {
        errors.add(operatorClass.getSimpleName() + "." + step.name() + message);
    }
}
