package io.davit.operator.plan;

import io.davit.operator.Desired;
import io.davit.operator.Ref;
import io.davit.operator.RestartOnChange;
import io.davit.operator.Selection;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.springframework.core.ResolvableType;

/** Validates the methods that return or reference Kubernetes objects. */
final class ResultValidator {

    private static final Set<Class<?>> ROLLING_UPDATE_KINDS =
            Set.of(Deployment.class, StatefulSet.class, DaemonSet.class);

    private final Class<?> operatorClass;
    private final List<Step> steps;
    private final List<String> errors;

    ResultValidator(Class<?> operatorClass, List<Step> steps, List<String> errors) {
        this.operatorClass = operatorClass;
        this.steps = steps;
        this.errors = errors;
    }

    /** Returns whether the class identifies an API resource. */
    static boolean isApiResourceClass(Class<?> kind) {
        return HasMetadata.class.isAssignableFrom(kind)
                && !Modifier.isAbstract(kind.getModifiers())
                && HasMetadata.getVersion(kind) != null
                && HasMetadata.getGroup(kind) != null;
    }

    void validateRelated(Step step) {
        ResolvableType returned = ResolvableType.forMethodReturnType(step.method(), operatorClass);
        if (returned.toClass() != Selection.class && elementType(returned) != Ref.class) {
            addError(step, " does not return a reference; return a Ref, an Optional or a List of Refs, or a Selection");
        } else if (!isApiResourceClass(step.resultShape().type())) {
            reportInvalidKind(step, step.resultShape().type());
        }
        if (step.hasPreviousResultParameter()) {
            addError(step, " takes its own result; take the resource or the results of other methods");
        }
    }

    void validateDesired(Step step) {
        Desired desired = step.desiredAnnotation();
        Class<?> element = elementType(ResolvableType.forMethodReturnType(step.method(), operatorClass));
        boolean anyKind = element == HasMetadata.class || element == GenericKubernetesResource.class;
        if (!HasMetadata.class.isAssignableFrom(element)) {
            addError(
                    step,
                    " returns %s; return one kind, such as ConfigMap, an Optional or a List of it",
                    step.resultShape());
            return;
        }
        if (anyKind && desired.kinds().length == 0) {
            addError(
                    step,
                    " returns %s, from which watches and RBAC rules cannot be derived; list the kinds with @Desired(kinds = …)",
                    step.resultShape());
            return;
        }
        step.kinds().stream().filter(kind -> !isApiResourceClass(kind)).forEach(kind -> reportInvalidKind(step, kind));
        if (desired.once() && !step.kinds().equals(List.of(Job.class))) {
            addError(step, ": once applies only to Jobs; to keep a generated value, take the method's previous result");
        } else if (desired.cascade() != Desired.Cascade.AUTO && !desired.recreate()) {
            addError(step, ": cascade applies to recreation only; add recreate = true");
        }
        if (desired.partial()) {
            validatePartialDesired(step);
        }
    }

    private void validatePartialDesired(Step step) {
        List<Class<?>> inputs = step.inputStepNames()
                .flatMap(this::stepsNamed)
                .filter(source -> source.role() == Role.RELATED && !source.isInTarget())
                .<Class<?>>map(source -> source.resultShape().type())
                .toList();
        step.kinds().stream()
                .filter(kind -> !inputs.contains(kind))
                .forEach(kind -> addError(
                        step,
                        " is partial, so it needs the objects that it changes; take a @Related method that references the %s",
                        kind.getSimpleName()));
        if (step.desiredAnnotation().recreate() || step.desiredAnnotation().once()) {
            addError(step, " is partial, so it never creates objects; remove recreate and once");
        }
        if (step.hasPreviousResultParameter()) {
            addError(step, " is partial, so it has no previous result; read the objects from its @Related parameter");
        }
    }

    void validateReadiness(Step step) {
        boolean ofObjects = step.inputs().size() == 2
                && step.inputStepNames()
                        .flatMap(this::stepsNamed)
                        .anyMatch(source -> source.role().hasObjects()
                                || source.role() == Role.OBSERVED
                                || (source.role() == Role.TASK && !source.isVoid()));
        if (!ofObjects || step.method().getReturnType() != boolean.class) {
            addError(
                    step,
                    " defines readiness; return a boolean, and take the resource and one object, named after its @Desired or @Related method");
        }
    }

    void validateRestartOnChange(Step step) {
        Parameter[] parameters = step.method().getParameters();
        for (int i = 0; i < parameters.length; i++) {
            if (!parameters[i].isAnnotationPresent(RestartOnChange.class)) {
                continue;
            }
            Class<?> parameterType = Shape.of(ResolvableType.forMethodParameter(step.method(), i, operatorClass))
                    .type();
            if (parameterType != Secret.class && parameterType != ConfigMap.class) {
                addError(
                        step,
                        ": @RestartOnChange applies only to Secrets and ConfigMaps, not to '%s'",
                        parameters[i].getName());
            } else if (step.role() != Role.DESIRED
                    || (step.kinds().stream().noneMatch(ROLLING_UPDATE_KINDS::contains)
                            && steps.stream()
                                    .noneMatch(other -> other.role() == Role.GUARD
                                            && other.memberSource().equals(step.name()))
                            && !step.desiredAnnotation().once())) {
                addError(
                        step,
                        " has no pods to restart; move @RestartOnChange to the method that returns the Deployment, StatefulSet, DaemonSet, or Job with once = true");
            }
        }
    }

    private void reportInvalidKind(Step step, Class<?> kind) {
        if (kind == GenericKubernetesResource.class) {
            addError(
                    step,
                    ": GenericKubernetesResource has no kind; use an empty subclass of it with @Group and @Version");
        } else if (HasMetadata.class.isAssignableFrom(kind) && !Modifier.isAbstract(kind.getModifiers())) {
            addError(step, ": %s has no API version; annotate it with @Group and @Version", kind.getSimpleName());
        } else {
            addError(
                    step,
                    " returns %s; return one kind, such as ConfigMap, an Optional or a List of it",
                    step.resultShape());
        }
    }

    /** Returns the type inside one {@code Optional} or {@code List}. */
    private static Class<?> elementType(ResolvableType returned) {
        Class<?> outer = returned.toClass();
        return outer == Optional.class || outer == List.class
                ? returned.getGeneric(0).toClass()
                : outer;
    }

    private Stream<Step> stepsNamed(String name) {
        return steps.stream().filter(step -> step.name().equals(name));
    }

    private void addError(Step step, String format, Object... arguments) {
        errors.add(operatorClass.getSimpleName() + "." + step.name() + format.formatted(arguments));
    }
}
