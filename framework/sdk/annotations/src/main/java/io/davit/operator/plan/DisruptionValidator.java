package io.davit.operator.plan;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.springframework.util.ClassUtils;

/** Validates {@code @Observed}, {@code @BeforeDisruption} and {@code @Join} methods, and the use of observations. */
record DisruptionValidator(Class<?> operatorClass, List<Step> steps, List<String> errors) {
    private static final Set<Class<?>> MEMBER_KINDS =
            Set.of(Pod.class, StatefulSet.class, Deployment.class, DaemonSet.class);

    void validate(Step step) {
        switch (step.role()) {
            case OBSERVED -> validateObservation(step);
            case GUARD -> validateGuard(step);
            case JOIN -> validateJoin(step);
            default -> {}
        }
        if ((step.role().takesMember() || step.role() == Role.OBSERVED)
                && step.timeout().isEmpty()) {
            addError(step, ": timeout is not a valid interval; use a value such as 30s");
        }
        if (step.role().takesMember() && !step.isVoid()) {
            addError(step, " returns a value, which nothing reads; return void, and throw Waiting to defer the member");
        }
        for (Input input : step.inputs()) {
            if (input instanceof Input.DisruptionInput && step.role() != Role.GUARD) {
                addError(step, " takes a Disruption; annotate it with @BeforeDisruption");
            } else if (input instanceof Input.Result result) {
                find(Role.OBSERVED, result.stepName()).ifPresent(source -> validateUse(step, result, source));
            }
        }
    }

    private void validateObservation(Step step) {
        if (step.observationInterval().isEmpty()) {
            addError(step, ": every is not a valid interval; use a value such as 10s");
        }
        if (step.hasPreviousResultParameter()) {
            addError(step, " takes its own result, but an observation is never stored");
        }
        if (step.resultShape().cardinality() != Shape.Cardinality.ONE
                || AsyncResults.isUnsupported(step.resultShape().type())) {
            addError(
                    step,
                    " returns %s; return one value, such as a record, so that empty and unknown differ",
                    step.resultShape());
        }
    }

    private void validateUse(Step step, Input.Result input, Step observation) {
        if (step.role() == Role.CLEANUP) {
            addError(
                    step,
                    " takes the observation '%s', which is not available for a deleted resource",
                    observation.name());
        } else if (step.role() == Role.DESIRED
                && input.cardinality() == Shape.Cardinality.ONE
                && !observation.isVoid()) {
            addError(
                    step,
                    " could not create or repair its objects while '%s' is unknown; declare it as Optional<%s>",
                    observation.name(),
                    ClassUtils.resolvePrimitiveIfNecessary(
                                    observation.resultShape().type())
                            .getSimpleName());
        }
    }

    private void validateGuard(Step guard) {
        Step source = find(Role.DESIRED, guard.memberSource())
                .filter(each -> each.kinds().size() == 1
                        && MEMBER_KINDS.contains(each.kinds().getFirst()))
                .orElse(null);
        if (source == null) {
            addError(
                    guard,
                    ": '%s' is not a @Desired method that returns Pods, StatefulSets, Deployments or DaemonSets",
                    guard.memberSource());
            return;
        }
        Class<?> kind = source.kinds().getFirst();
        if (guard.memberType() != kind && !(guard.memberType() == Pod.class && kind == StatefulSet.class)) {
            addError(
                    guard,
                    " must take the member as its second parameter: a %s",
                    kind == StatefulSet.class ? "Pod or a StatefulSet" : kind.getSimpleName());
        }
        if (source.desiredAnnotation().keep() || source.desiredAnnotation().anyNamespace()) {
            addError(source, " has a guard, which supports neither keep nor anyNamespace");
        }
    }

    private void validateJoin(Step join) {
        if (steps.stream()
                .noneMatch(each -> each.role() == Role.GUARD
                        && each.memberSource().equals(join.memberSource())
                        && each.memberType() == join.memberType())) {
            addError(
                    join,
                    " needs a @BeforeDisruption(\"%s\") method that takes the same kind of member",
                    join.memberSource());
        }
    }

    private Optional<Step> find(Role role, String name) {
        return steps.stream()
                .filter(step -> step.role() == role && step.name().equals(name))
                .findFirst();
    }

    @SuppressWarnings("AnnotateFormatMethod")
    private void addError(Step step, String format, Object... arguments) {
        errors.add(operatorClass.getSimpleName() + "." + step.name() + format.formatted(arguments));
    }
}
