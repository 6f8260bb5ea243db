package io.davit.operator.plan;

import io.davit.operator.External;
import io.davit.operator.Task;
import io.fabric8.kubernetes.client.CustomResource;
import java.lang.reflect.Field;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.core.ResolvableType;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.StringUtils;

/** Validates {@code @External}, {@code @Task} and {@code @Cleanup} methods. */
record SideEffectValidator(Class<?> operatorClass, Class<?> resourceType, List<Step> steps, List<String> errors) {
    private static final Pattern TASK_NAME_PATTERN = Pattern.compile("[A-Za-z][A-Za-z0-9_]{0,49}");

    private static final Pattern ANNOTATION_KEY_PATTERN = Pattern.compile("[-.a-z0-9]{1,253}/[-.\\w]{1,63}");

    void validate(Step step) {
        switch (step.role()) {
            case EXTERNAL -> validateExternal(step);
            case TASK -> validateTask(step);
            case CLEANUP -> validateCleanup(step);
            default -> {}
        }
        boolean hasIdentity = step.role() == Role.EXTERNAL
                || (step.role() == Role.CLEANUP
                        && !step.cleanupAnnotation().value().isEmpty());
        if (step.hasExternalIdentityParameter() && !hasIdentity) {
            addError(
                    step, " takes an ExternalIdentity; only an @External method, or a @Cleanup that names one, has it");
        }
        Class<?> result = step.resultShape().type();
        if (step.role().hasSideEffects() && (AsyncResults.isUnsupported(result) || AsyncResults.isAwaitable(result))) {
            addError(
                    step,
                    " returns a %s, which cannot be awaited; return a value, or one Future, CompletionStage or Mono"
                            .formatted(step.resultShape()));
        }
        if (!step.stateKey().equals(step.name())
                && steps(step.role())
                                .filter(other -> other.stateKey().equals(step.stateKey()))
                                .count()
                        > 1) {
            addError(step, ": another method has the name '%s'".formatted(step.stateKey()));
        }
    }

    private void validateExternal(Step step) {
        External external = step.externalAnnotation();
        if (!external.keep()
                && steps(Role.CLEANUP)
                        .map(other -> other.cleanupAnnotation().value())
                        .noneMatch(name -> name.isEmpty() || name.equals(step.name()))) {
            addError(step, " manages an external resource; add a @Cleanup method or set keep = true");
        }
        validateInterval(step, "every", external.every());
        if (!external.timeout().isEmpty()) {
            validateInterval(step, "timeout", external.timeout());
        }
        if (external.verifies() && !step.hasExternalIdentityParameter() && !step.hasPreviousResultParameter()) {
            addError(step, " has nothing to verify; take its previous result or an ExternalIdentity");
        }
        if (external.endless() && !step.runsInBackground()) {
            addError(step, " is endless; add a Progress parameter to report its result");
        }
    }

    private void validateCleanup(Step step) {
        String name = step.cleanupAnnotation().value();
        if (!name.isEmpty()
                && steps(Role.EXTERNAL)
                        .noneMatch(other -> other.name().equals(name)
                                && !other.externalAnnotation().keep())) {
            addError(step, ": '%s' is not an @External method with keep = false".formatted(name));
        }
        validateInterval(step, "timeout", step.cleanupAnnotation().timeout());
    }

    private void validateTask(Step step) {
        Task task = step.taskAnnotation();
        if (!CustomResource.class.isAssignableFrom(resourceType)) {
            addError(step, " stores its outcome in the status, so it needs a custom resource");
        } else if (!step.isVoid()) {
            if (step.resultShape().cardinality() != Shape.Cardinality.ONE
                    || step.resultShape().type()
                            != StepValidator.resolveTypeArgument(
                                    resourceType, StepValidator.STATUS_TYPE_ARGUMENT_INDEX)) {
                addError(
                        step,
                        " returns %s; a task returns the resource's status or nothing".formatted(step.resultShape()));
            }
            steps(Role.REPORTED)
                    .filter(other ->
                            other.resultShape().type() == step.resultShape().type()
                                    && other.inputStepNames().noneMatch(step.name()::equals))
                    .forEach(other -> addError(
                            other,
                            " would overwrite the status of a task; take '%s' as a parameter".formatted(step.name())));
        }
        if (step.hasPreviousResultParameter()) {
            addError(step, " takes its own result; read the last checkpoint from the resource's status");
        }
        if (!TASK_NAME_PATTERN.matcher(step.stateKey()).matches()) {
            addError(
                    step,
                    ": '%s' cannot be part of a condition type; set a name of at most 50 letters and digits"
                            .formatted(step.stateKey()));
        }
        if (!task.on().isEmpty()) {
            validateTrigger(step, task.on());
        }
        if (task.attempts() < 1) {
            addError(step, ": attempts must be at least 1");
        }
        if (!task.deadline().isEmpty()) {
            validateInterval(step, "deadline", task.deadline());
        }
        if (!task.cancelledBy().isEmpty() && !isBooleanField(task.cancelledBy())) {
            addError(
                    step,
                    ": cancelledBy = '%s' is not a boolean field of %s"
                            .formatted(task.cancelledBy(), resourceType.getSimpleName()));
        }
    }

    private void validateTrigger(Step step, String source) {
        Optional<Class<?>> field = source.startsWith("spec.") ? findFieldType(source) : Optional.empty();
        if (field.isEmpty() && !ANNOTATION_KEY_PATTERN.matcher(source).matches()) {
            addError(
                    step,
                    ": on = '%s' is neither a field of the spec nor an annotation such as example.com/run"
                            .formatted(source));
        } else if (field.filter(Class::isPrimitive).isPresent()) {
            addError(
                    step,
                    ": on = '%s' is a primitive, which always has a value; use its wrapper type".formatted(source));
        }
        steps(Role.READY)
                .filter(other -> other.inputStepNames().anyMatch(step.name()::equals))
                .forEach(other ->
                        addError(other, " cannot distinguish the runs of '%s'; remove it".formatted(step.name())));
    }

    private boolean isBooleanField(String path) {
        return findFieldType(path)
                .filter(type -> type == boolean.class || type == Boolean.class)
                .isPresent();
    }

    private Optional<Class<?>> findFieldType(String path) {
        Class<?> owner = resourceType;
        for (String name : StringUtils.delimitedListToStringArray(path, ".")) {
            Field field = ReflectionUtils.findField(owner, name);
            if (field == null) {
                return Optional.empty();
            }
            owner = ResolvableType.forField(field, owner).toClass();
        }
        return Optional.of(owner);
    }

    private void validateInterval(Step step, String attribute, String value) {
        if (Interval.parse(value).isEmpty()) {
            addError(
                    step,
                    ": %s = '%s' is not a valid interval; use a value such as 30s, 10m or 1h"
                            .formatted(attribute, value));
        }
    }

    private Stream<Step> steps(Role role) {
        return steps.stream().filter(step -> step.role() == role);
    }

    private void addError(Step step, String message) {
        errors.add(operatorClass.getSimpleName() + "." + step.name() + message);
    }
}
