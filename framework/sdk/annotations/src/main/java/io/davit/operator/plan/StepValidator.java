package io.davit.operator.plan;

import io.davit.operator.Ready;
import io.fabric8.kubernetes.api.model.Condition;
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
import org.jspecify.annotations.Nullable;
import org.springframework.core.ResolvableType;

/** Validates the methods of an operator, apart from parameter resolution. */
final class StepValidator {

    private static final Pattern PART_NAME_PATTERN = Pattern.compile("[a-z0-9]([-a-z0-9]{0,28}[a-z0-9])?");
    static final int SPEC_ARGUMENT = 0;
    static final int STATUS_ARGUMENT = 1;

    private final Class<?> type;
    private final Class<? extends HasMetadata> resource;
    private final List<Step> steps;
    private final List<String> errors;
    private final ResultValidator resultValidator;

    StepValidator(Class<?> type, Class<? extends HasMetadata> resource, List<Step> steps, List<String> errors) {
        this.type = type;
        this.resource = resource;
        this.steps = steps;
        this.errors = errors;
        this.resultValidator = new ResultValidator(type, steps, errors);
    }

    void validate() {
        steps.forEach(this::validate);
        validateUniqueParts();
        steps.forEach(source -> requireAtMostOne(
                Role.READY,
                step -> step.inputNames().anyMatch(source.name()::equals),
                "the readiness of " + source.name()));
        requireAtMostOne(Role.CLEANUP, step -> step.cleanup().value().isEmpty(), "@Cleanup");
        steps.forEach(source -> requireAtMostOne(
                Role.CLEANUP, step -> step.cleanup().value().equals(source.name()), "the cleanup of " + source.name()));
        requireAtMostOne(Role.TASK, step -> !step.isVoid(), "the status");
        requireAtMostOne(Role.DEFAULTS, step -> true, "@Defaults");
        requireAtMostOne(Role.REPORTED, step -> step.resultShape().type() != Condition.class, "the status");
    }

    private void validate(Step step) {
        switch (step.role()) {
            case DEFAULTS -> {
                requireOnlyResourceParameter(step);
                validateReturnType(step, SPEC_ARGUMENT, "the spec");
            }
            case CHECK -> requireOnlyResourceParameter(step);
            case RELATED -> resultValidator.validateRelated(step);
            case DESIRED, PARTIAL -> {
                resultValidator.validateDesired(step);
                validatePart(step);
            }
            case READY -> resultValidator.validateReadiness(step);

            case REPORTED -> {
                if (step.resultShape().type() != Condition.class) {
                    validateReturnType(step, STATUS_ARGUMENT, "the status or a Condition");
                }
            }
            case EXTERNAL, TASK, CLEANUP -> {}
        }
        new SideEffectValidator(type, resource, steps, errors).validate(step);
        IntStream.range(0, step.method().getParameterCount()).forEach(index -> validateReadiness(step, index));
        resultValidator.validateRestartOnChange(step);
    }

    private void requireOnlyResourceParameter(Step step) {
        if (step.inputs().stream().skip(1).anyMatch(input -> !(input instanceof Input.Asked))) {
            errors.add(qualifiedName(step) + " must take only the resource; it runs before all other methods");
        }
    }

    private void validatePart(Step step) {
        String part = step.desired().value();
        if (!part.isEmpty() && !PART_NAME_PATTERN.matcher(part).matches()) {
            errors.add("%s: '%s' is not a valid name suffix; use at most 30 lower case letters, digits and '-'"
                    .formatted(qualifiedName(step), part));
        }
    }

    /** Checks that a method returning the spec or status uses the type that the resource class declares. */
    private void validateReturnType(Step step, int argument, String description) {
        if (!CustomResource.class.isAssignableFrom(resource)) {
            errors.add("%s: %s is not a custom resource, so the operator cannot return %s"
                    .formatted(qualifiedName(step), resource.getSimpleName(), description));
            return;
        }
        Type declared = typeArgument(resource, argument);
        boolean optional =
                argument == STATUS_ARGUMENT && step.resultShape().cardinality() == Shape.Cardinality.OPTIONAL;
        Class<?> actual = optional
                ? step.resultShape().type()
                : ResolvableType.forMethodReturnType(step.method(), type).toClass();
        if (declared != null && declared != actual) {
            errors.add("%s returns %s; %s of %s is %s"
                    .formatted(
                            qualifiedName(step),
                            step.resultShape(),
                            description,
                            resource.getSimpleName(),
                            declared instanceof Class<?> expected ? expected.getSimpleName() : declared.getTypeName()));
        }
    }

    /** Returns the spec or status type argument of a custom resource class. */
    static @Nullable Type typeArgument(Class<?> resource, int index) {
        return ResolvableType.forClass(resource).as(CustomResource.class).resolveGeneric(index);
    }

    private void validateReadiness(Step step, int index) {
        Parameter parameter = step.method().getParameters()[index];
        if (parameter.isAnnotationPresent(Ready.class)
                && !HasMetadata.class.isAssignableFrom(
                        Shape.of(ResolvableType.forMethodParameter(step.method(), index, type))
                                .type())) {
            errors.add("%s: @Ready applies only to Kubernetes objects, not to '%s'"
                    .formatted(qualifiedName(step), parameter.getName()));
        }
    }

    private void validateUniqueParts() {
        record Part(Role role, Class<?> kind, String name) {}
        Map<Part, List<String>> parts = new LinkedHashMap<>();
        steps.stream()
                .filter(step -> step.role() == Role.DESIRED || step.role() == Role.PARTIAL)
                .forEach(step -> step.kinds()
                        .forEach(kind -> parts.computeIfAbsent(
                                        new Part(
                                                step.role(),
                                                kind,
                                                step.desired().value()),
                                        any -> new ArrayList<>())
                                .add(step.name())));
        parts.forEach((part, methods) -> {
            List<String> names = methods.stream().sorted().toList();
            if (names.size() > 1) {
                errors.add("%s.%s both return a %s; distinguish them with @Desired(\"%s\")"
                        .formatted(
                                type.getSimpleName(),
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
                    .formatted(type.getSimpleName(), String.join(" and .", names), description));
        }
    }

    private String qualifiedName(Step step) {
        return type.getSimpleName() + "." + step.name();
    }
}
