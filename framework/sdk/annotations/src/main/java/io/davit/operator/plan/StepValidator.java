package io.davit.operator.plan;

import io.davit.operator.Outcome;
import io.davit.operator.Ready;
import io.davit.operator.Ref;
import io.davit.operator.Selection;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.CustomResource;
import java.lang.reflect.Parameter;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.core.ResolvableType;

/** Validates the methods of an operator, apart from parameter resolution. */
final class StepValidator {

    private static final Pattern COMPONENT_NAME_PATTERN = Pattern.compile("[a-z0-9]([-a-z0-9]{0,28}[a-z0-9])?");
    static final int SPEC_TYPE_ARGUMENT_INDEX = 0;
    static final int STATUS_TYPE_ARGUMENT_INDEX = 1;

    private final Class<?> operatorClass;
    private final Class<? extends HasMetadata> resourceType;
    private final List<Step> steps;
    private final List<String> errors;
    private final ResultValidator resultValidator;
    private final StatusClass statusClass;

    StepValidator(
            Class<?> operatorClass, Class<? extends HasMetadata> resourceType, List<Step> steps, List<String> errors) {
        this.operatorClass = operatorClass;
        this.resourceType = resourceType;
        this.steps = steps;
        this.errors = errors;
        this.statusClass = StatusClass.of(resourceType);
        this.resultValidator = new ResultValidator(operatorClass, steps, errors);
    }

    void validate() {
        steps.forEach(this::validate);
        validateUniqueComponents();
        steps.forEach(source -> requireAtMostOne(
                Role.READY,
                step -> step.inputStepNames().anyMatch(source.name()::equals),
                "the readiness of " + source.name()));
        requireAtMostOne(Role.CLEANUP, step -> step.cleanupAnnotation().value().isEmpty(), "@Cleanup");
        steps.forEach(source -> requireAtMostOne(
                Role.CLEANUP,
                step -> step.cleanupAnnotation().value().equals(source.name()),
                "the cleanup of " + source.name()));
        for (Step source : steps) {
            Predicate<Step> ofSource = step -> step.memberSource().equals(source.name());
            requireAtMostOne(Role.GUARD, ofSource, "the guard of " + source.name());
            requireAtMostOne(Role.JOIN, ofSource, "the @Join method of " + source.name());
        }
        requireAtMostOne(Role.TASK, step -> !step.isVoid(), "the status");
        requireAtMostOne(Role.DEFAULTS, step -> true, "@Defaults");
        requireAtMostOne(Role.REPORTED, step -> !statusClass.isConditionOf(step), "the status");
        if (!OperatorPlan.writesStandardConditions(operatorClass)) {
            steps.forEach(this::validateWithoutStandardConditions);
        }
    }

    private void validate(Step step) {
        switch (step.role()) {
            case DEFAULTS -> {
                requireOnlyResourceParameter(step);
                validateReturnType(step, SPEC_TYPE_ARGUMENT_INDEX, "the spec");
            }
            case CHECK -> requireOnlyResourceParameter(step);
            case RELATED -> resultValidator.validateRelated(step);
            case DERIVED -> validateDerived(step);
            case DESIRED, PARTIAL -> {
                resultValidator.validateDesired(step);
                validateComponentName(step);
            }
            case READY -> resultValidator.validateReadiness(step);

            case REPORTED -> {
                if (!statusClass.isConditionOf(step)) {
                    validateReturnType(step, STATUS_TYPE_ARGUMENT_INDEX, "the status or a Condition");
                }
            }
            case OBSERVED, EXTERNAL, TASK, GUARD, JOIN, CLEANUP -> {}
        }
        new TargetValidator(operatorClass, steps, errors).validate(step);
        new DisruptionValidator(operatorClass, steps, errors).validate(step);
        new SideEffectValidator(operatorClass, resourceType, steps, errors).validate(step);
        IntStream.range(0, step.method().getParameterCount()).forEach(index -> validateReadyParameter(step, index));
        resultValidator.validateRestartOnChange(step);
        if (step.takesProblems()) {
            validateProblemsParameter(step);
        }
    }

    private void validateProblemsParameter(Step step) {
        if (step.role() != Role.REPORTED) {
            errors.add(qualifiedName(step) + " takes the Problems; only a @Reported method runs after they are known");
            return;
        }
        Stream<String> awaited = step.inputs().stream()
                .flatMap(input -> input instanceof Input.Result result ? Stream.of(result.stepName()) : Stream.empty());
        Stream<String> inTargets = step.liveStepNames()
                .filter(name -> steps.stream().anyMatch(each -> each.name().equals(name) && each.isInTarget()));
        Stream.concat(awaited, inTargets)
                .forEach(name ->
                        errors.add("%s could not report the Problems while it waits for '%s'; take that as an Outcome"
                                .formatted(qualifiedName(step), name)));
        if (!statusClass.isConditionOf(step)
                && steps.stream().anyMatch(each -> each.role() == Role.TASK && !each.isVoid())) {
            errors.add(qualifiedName(step)
                    + " takes the Problems, which depend on the status that a task shares with it; return a condition");
        }
    }

    private void validateDerived(Step step) {
        Class<?> returned = step.method().getReturnType();
        if (returned == void.class
                || returned == Outcome.class
                || returned == Selection.class
                || returned == Ref.class
                || AsyncResults.isAwaitable(returned)
                || AsyncResults.isUnsupported(returned)) {
            errors.add("%s returns %s; return a value, such as a record"
                    .formatted(qualifiedName(step), returned.getSimpleName()));
        }
        if (step.hasPreviousResultParameter()) {
            errors.add(qualifiedName(step) + " takes its own result, but a derived value is never stored");
        }
        step.inputStepNames()
                .filter(name -> hasRole(name, Role.OBSERVED))
                .forEach(name -> errors.add(
                        "%s takes the observation '%s', which is repeated within a reconcile; compute the value there"
                                .formatted(qualifiedName(step), name)));
    }

    private void validateWithoutStandardConditions(Step step) {
        if (step.role() == Role.TASK) {
            errors.add(
                    qualifiedName(step)
                            + " stores its outcome in conditions, which standardConditions = false rules out; use an @External method or a Job");
        } else if (step.role() == Role.REPORTED
                && statusClass.isConditionOf(step)
                && statusClass.conditionType() == null) {
            errors.add("%s returns a condition, but the status of %s has no field 'conditions'; declare it"
                    .formatted(qualifiedName(step), resourceType.getSimpleName()));
        }
    }

    private boolean hasRole(String method, Role role) {
        return steps.stream().anyMatch(step -> step.name().equals(method) && step.role() == role);
    }

    private void requireOnlyResourceParameter(Step step) {
        if (step.inputs().stream().skip(1).anyMatch(input -> !(input instanceof Input.AdmissionInput))) {
            errors.add(qualifiedName(step) + " must take only the resource; it runs before all other methods");
        }
    }

    private void validateComponentName(Step step) {
        String part = step.desiredAnnotation().value();
        if (!part.isEmpty() && !COMPONENT_NAME_PATTERN.matcher(part).matches()) {
            errors.add("%s: '%s' is not a valid name suffix; use at most 30 lower case letters, digits and '-'"
                    .formatted(qualifiedName(step), part));
        }
    }

    /** Checks that a method returning the spec or status uses the type that the resource class declares. */
    private void validateReturnType(Step step, int argument, String description) {
        if (!CustomResource.class.isAssignableFrom(resourceType)) {
            errors.add("%s: %s is not a custom resource, so the operator cannot return %s"
                    .formatted(qualifiedName(step), resourceType.getSimpleName(), description));
            return;
        }
        Type declared = resolveTypeArgument(resourceType, argument);
        boolean optional = argument == STATUS_TYPE_ARGUMENT_INDEX
                && step.resultShape().cardinality() == Shape.Cardinality.OPTIONAL;
        Class<?> actual = optional
                ? step.resultShape().type()
                : ResolvableType.forMethodReturnType(step.method(), operatorClass)
                        .toClass();
        if (declared != null && declared != actual) {
            errors.add("%s returns %s; %s of %s is %s"
                    .formatted(
                            qualifiedName(step),
                            step.resultShape(),
                            description,
                            resourceType.getSimpleName(),
                            declared instanceof Class<?> expected ? expected.getSimpleName() : declared.getTypeName()));
        }
    }

    /** Returns the spec or status type argument of a custom resource class. */
    static @Nullable Type resolveTypeArgument(Class<?> resource, int index) {
        return ResolvableType.forClass(resource).as(CustomResource.class).resolveGeneric(index);
    }

    private void validateReadyParameter(Step step, int index) {
        Parameter parameter = step.method().getParameters()[index];
        if (parameter.isAnnotationPresent(Ready.class)
                && !HasMetadata.class.isAssignableFrom(
                        Shape.of(ResolvableType.forMethodParameter(step.method(), index, operatorClass))
                                .type())) {
            errors.add("%s: @Ready applies only to Kubernetes objects, not to '%s'"
                    .formatted(qualifiedName(step), parameter.getName()));
        } else if (parameter.isAnnotationPresent(Ready.class) && hasRole(parameter.getName(), Role.DERIVED)) {
            errors.add("%s: @Ready does not apply to the derived value '%s'; put it on a parameter of that method"
                    .formatted(qualifiedName(step), parameter.getName()));
        }
    }

    private void validateUniqueComponents() {
        record Part(Role role, Class<?> kind, String name, boolean inTarget) {}
        Map<Part, List<String>> parts = new LinkedHashMap<>();
        steps.stream()
                .filter(step -> step.role() == Role.DESIRED || step.role() == Role.PARTIAL)
                .forEach(step -> step.kinds()
                        .forEach(kind -> parts.computeIfAbsent(
                                        new Part(
                                                step.role(),
                                                kind,
                                                step.desiredAnnotation().value(),
                                                step.isInTarget()),
                                        any -> new ArrayList<>())
                                .add(step.name())));
        parts.forEach((part, methods) -> {
            List<String> names = methods.stream().sorted().toList();
            if (names.size() > 1) {
                errors.add("%s.%s both return a %s; distinguish them with @Desired(\"%s\")"
                        .formatted(
                                operatorClass.getSimpleName(),
                                String.join(" and .", names),
                                part.kind().getSimpleName(),
                                names.getLast()));
            }
        });
    }

    private void requireAtMostOne(Role role, Predicate<Step> filter, String description) {
        List<String> names = steps.stream()
                .filter(step -> step.role() == role && filter.test(step))
                .map(Step::name)
                .sorted()
                .toList();
        if (names.size() > 1) {
            errors.add("%s.%s: only one method can be or return %s"
                    .formatted(operatorClass.getSimpleName(), String.join(" and .", names), description));
        }
    }

    private String qualifiedName(Step step) {
        return operatorClass.getSimpleName() + "." + step.name();
    }
}
