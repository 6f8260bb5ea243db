package io.davit.operator.plan;

import io.davit.operator.External;
import io.davit.operator.Task;
import io.fabric8.kubernetes.client.CustomResource;
import java.lang.reflect.Field;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.core.ResolvableType;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.StringUtils;

/** Validates {@code @External}, {@code @Task} and {@code @Cleanup} methods. */
record SideEffectValidator(Class<?> type, Class<?> resource, List<Step> steps, List<String> mistakes) {
    private static final Pattern TASK_NAME = Pattern.compile("[A-Za-z][A-Za-z0-9_]{0,49}");

    void check(Step step) {
        switch (step.role()) {
            case EXTERNAL -> external(step);
            case TASK -> task(step);
            case CLEANUP -> cleanup(step);
            default -> {}
        }
        boolean hasIdentity = step.role() == Role.EXTERNAL
                || (step.role() == Role.CLEANUP && !step.cleanup().value().isEmpty());
        if (step.takesIdentity() && !hasIdentity) {
            add(step, " takes an ExternalIdentity; only an @External method, or a @Cleanup that names one, has it");
        }
        Class<?> result = step.gives().type();
        if (step.role().hasSideEffects() && (AsyncResults.isUnsupported(result) || AsyncResults.isAwaited(result))) {
            add(
                    step,
                    " returns a %s, which cannot be awaited; return a value, or one Future, CompletionStage or Mono"
                            .formatted(step.gives()));
        }
        if (!step.storedName().equals(step.name())
                && steps(step.role())
                                .filter(other -> other.storedName().equals(step.storedName()))
                                .count()
                        > 1) {
            add(step, ": another method has the name '%s'".formatted(step.storedName()));
        }
    }

    private void external(Step step) {
        External external = step.external();
        if (!external.keep()
                && steps(Role.CLEANUP)
                        .map(other -> other.cleanup().value())
                        .noneMatch(name -> name.isEmpty() || name.equals(step.name()))) {
            add(step, " manages an external resource; add a @Cleanup method or set keep = true");
        }
        interval(step, "every", external.every());
        if (!external.timeout().isEmpty()) {
            interval(step, "timeout", external.timeout());
        }
        if (external.endless() && !step.runsInBackground()) {
            add(step, " is endless; add a Progress parameter to report its result");
        }
    }

    private void cleanup(Step step) {
        String name = step.cleanup().value();
        if (!name.isEmpty()
                && steps(Role.EXTERNAL)
                        .noneMatch(other ->
                                other.name().equals(name) && !other.external().keep())) {
            add(step, ": '%s' is not an @External method with keep = false".formatted(name));
        }
        interval(step, "timeout", step.cleanup().timeout());
    }

    private void task(Step step) {
        Task task = step.task();
        if (!CustomResource.class.isAssignableFrom(resource)) {
            add(step, " stores its outcome in the status, so it needs a custom resource");
        } else if (!step.isVoid()) {
            if (step.gives().many() != Shape.Many.ONE
                    || step.gives().type() != StepValidator.argument(resource, StepValidator.STATUS)) {
                add(step, " returns %s; a task returns the resource's status or nothing".formatted(step.gives()));
            }
            steps(Role.REPORTED)
                    .filter(other -> other.gives().type() == step.gives().type()
                            && other.takes().noneMatch(step.name()::equals))
                    .forEach(other -> add(
                            other,
                            " would overwrite the status of a task; take '%s' as a parameter".formatted(step.name())));
        }
        if (step.takesPrevious()) {
            add(step, " takes its own result; read the last checkpoint from the resource's status");
        }
        if (!TASK_NAME.matcher(step.storedName()).matches()) {
            add(
                    step,
                    ": '%s' cannot be part of a condition type; set a name of at most 50 letters and digits"
                            .formatted(step.storedName()));
        }
        if (task.attempts() < 1) {
            add(step, ": attempts must be at least 1");
        }
        if (!task.deadline().isEmpty()) {
            interval(step, "deadline", task.deadline());
        }
        if (!task.cancelledBy().isEmpty() && !isBooleanField(task.cancelledBy())) {
            add(
                    step,
                    ": cancelledBy = '%s' is not a boolean field of %s"
                            .formatted(task.cancelledBy(), resource.getSimpleName()));
        }
    }

    private boolean isBooleanField(String path) {
        Class<?> owner = resource;
        for (String name : StringUtils.delimitedListToStringArray(path, ".")) {
            Field field = ReflectionUtils.findField(owner, name);
            if (field == null) {
                return false;
            }
            owner = ResolvableType.forField(field, owner).toClass();
        }
        return owner == boolean.class || owner == Boolean.class;
    }

    private void interval(Step step, String attribute, String value) {
        if (Interval.parse(value).isEmpty()) {
            add(
                    step,
                    ": %s = '%s' is not a valid interval; use a value such as 30s, 10m or 1h"
                            .formatted(attribute, value));
        }
    }

    private Stream<Step> steps(Role role) {
        return steps.stream().filter(step -> step.role() == role);
    }

    private void add(Step step, String message) {
        mistakes.add(type.getSimpleName() + "." + step.name() + message);
    }
}
