package io.davit.operator.plan;

import io.davit.operator.TargetCluster;
import io.fabric8.kubernetes.api.model.Namespace;
import java.util.List;
import java.util.stream.Stream;

/** Validates {@code @TargetCluster} methods, and the methods whose objects are in a target. */
record TargetValidator(Class<?> operatorClass, List<Step> steps, List<String> errors) {

    void validate(Step step) {
        if (step.selectsTarget()) {
            validateSelection(step);
        } else if (step.isInTarget()) {
            validateObjects(step);
        }
    }

    private void validateSelection(Step step) {
        if (step.method().getReturnType() != String.class) {
            addError(step, " returns " + step.resultShape() + "; return the name of a target as a String");
        }
        validateKinds(
                step, Stream.of(step.method().getAnnotation(TargetCluster.class).retired()));
    }

    private void validateObjects(Step step) {
        if (steps.stream().noneMatch(each -> each.selectsTarget() && each.name().equals(step.targetMethod()))) {
            addError(
                    step,
                    ": '" + step.targetMethod()
                            + "' is not a @TargetCluster method; in names the method, not the target");
        }
        if (step.role() == Role.PARTIAL) {
            addError(step, " is partial, which is not supported in a target; remove partial or in");
        }
        if (steps.stream()
                .anyMatch(
                        each -> each.role() == Role.GUARD && each.memberSource().equals(step.name()))) {
            addError(step, " has a guard, which is not supported in a target; remove the guard or in");
        }
        validateKinds(step, step.kinds().stream());
    }

    /** The administrator limits an operator to some namespaces of a target. */
    private void validateKinds(Step step, Stream<? extends Class<?>> kinds) {
        kinds.filter(kind -> !OperatorPlan.isNamespaced(kind) && kind != Namespace.class)
                .forEach(kind -> addError(
                        step,
                        ": " + kind.getSimpleName()
                                + " is cluster-scoped; a target can hold only namespaces and the objects in them"));
    }

    private void addError(Step step, String message) {
        errors.add(operatorClass.getSimpleName() + "." + step.name() + message);
    }
}
