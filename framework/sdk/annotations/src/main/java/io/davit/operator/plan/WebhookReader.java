package io.davit.operator.plan;

import io.davit.operator.Admission;
import io.davit.operator.Webhook;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.client.CustomResource;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** Reads a {@link Webhook} class into a {@link WebhookPlan}, or reports all of its errors. */
final class WebhookReader {

    /**
     * Reviews in these groups authenticate and authorize requests, so a slow or faulty webhook for them would lock out
     * all users.
     */
    private static final Set<String> FORBIDDEN_GROUPS = Set.of("authentication.k8s.io", "authorization.k8s.io");

    /** Excluded because a webhook could otherwise block its own removal. */
    private static final String ADMISSION_REGISTRATION_GROUP = "admissionregistration.k8s.io";

    private final Class<?> webhookClass;
    private final List<String> errors = new ArrayList<>();

    WebhookReader(Class<?> webhookClass) {
        this.webhookClass = webhookClass;
    }

    WebhookPlan read() {
        Webhook settings = Objects.requireNonNull(
                webhookClass.getAnnotation(Webhook.class), () -> webhookClass + " has no @Webhook");
        List<Method> methods = PlanReader.annotatedMethods(webhookClass);
        if (methods.isEmpty()) {
            errors.add(webhookClass.getSimpleName()
                    + ": no admission methods found; annotate one with @Check or @Defaults");
        }
        if (!OperatorName.isValid(settings.name())) {
            errors.add("%s: '%s' is not a valid webhook name; use at most 120 lower case letters, digits, '-' and '.'"
                    .formatted(webhookClass.getSimpleName(), settings.name()));
        }
        List<Step> steps = methods.stream().map(this::readStep).toList();
        if (settings.operations().length == 0) {
            errors.add(webhookClass.getSimpleName() + ": operations is empty, so the webhook would never be called");
        } else if (Stream.of(settings.operations()).allMatch(Admission.Operation.DELETE::equals)) {
            steps.stream()
                    .filter(step -> step.role() == Role.DEFAULTS)
                    .forEach(step -> errors.add(
                            qualifiedName(step.method()) + " is not called for DELETE; add CREATE to the operations"));
        }
        if (errors.isEmpty()) {
            validateEffects(settings, steps);
        }
        if (!errors.isEmpty()) {
            throw new InvalidOperatorException(errors);
        }
        return new WebhookPlan(webhookClass, settings, steps);
    }

    private void validateEffects(Webhook settings, List<Step> steps) {
        steps.stream()
                .filter(step -> step.role() == Role.CHECK)
                .forEach(check -> IneffectiveDeclarations.validateCheck(webhookClass, check, errors));
        if (!settings.namespaceSelector().isEmpty()
                && steps.stream()
                        .map(step -> step.method().getParameterTypes()[0])
                        .noneMatch(kind -> OperatorPlan.isNamespaced(kind) || kind == Namespace.class)) {
            errors.add(webhookClass.getSimpleName()
                    + ": namespaceSelector has no effect on cluster-scoped kinds; use objectSelector");
        }
    }

    private Step readStep(Method method) {
        Role role = Role.of(method).orElseThrow();
        Shape resultShape = Shape.of(method.getGenericReturnType());
        if (role != Role.CHECK && role != Role.DEFAULTS) {
            errors.add(qualifiedName(method)
                    + " is allowed only in an @Operator; a webhook has only @Check and @Defaults methods");
        } else if (Modifier.isPrivate(method.getModifiers()) || Modifier.isStatic(method.getModifiers())) {
            errors.add(qualifiedName(method) + " is private or static; make it a package-private instance method");
        } else if (validateKindParameter(method) && role == Role.DEFAULTS) {
            validateReturnType(method);
        }
        List<Input> inputs = new ArrayList<>();
        inputs.add(new Input.Resource());
        Stream.of(method.getParameters())
                .skip(1)
                .forEach(parameter -> inputs.add(readAdmissionInput(method, role, parameter)));
        return new Step(method, role, resultShape, List.copyOf(inputs));
    }

    private boolean validateKindParameter(Method method) {
        Class<?> kind = method.getParameterCount() == 0 ? Void.class : method.getParameterTypes()[0];
        if (!HasMetadata.class.isAssignableFrom(kind)
                || Modifier.isAbstract(kind.getModifiers())
                || HasMetadata.getVersion(kind) == null) {
            errors.add("%s: the first parameter must be a concrete kind, such as Pod; a webhook cannot match all kinds"
                    .formatted(qualifiedName(method)));
            return false;
        }
        String group = HasMetadata.getGroup(kind);
        if (group == null) {
            errors.add("%s: %s has no API group; annotate it with @Group"
                    .formatted(qualifiedName(method), kind.getSimpleName()));
            return false;
        }
        if (FORBIDDEN_GROUPS.contains(group) || ADMISSION_REGISTRATION_GROUP.equals(group)) {
            errors.add("%s: webhooks cannot intercept %s, because a failing one would lock out all users"
                    .formatted(qualifiedName(method), kind.getSimpleName()));
            return false;
        }
        return true;
    }

    private void validateReturnType(Method method) {
        Class<?> kind = method.getParameterTypes()[0];
        Type spec = CustomResource.class.isAssignableFrom(kind)
                ? StepValidator.resolveTypeArgument(kind, StepValidator.SPEC_TYPE_ARGUMENT_INDEX)
                : null;
        Type type = method.getGenericReturnType();
        if (type != kind && method.getReturnType() != spec) {
            errors.add("%s returns %s; return the %s with its defaults"
                    .formatted(qualifiedName(method), Shape.of(type), kind.getSimpleName()));
        }
    }

    private Input readAdmissionInput(Method method, Role role, Parameter parameter) {
        if (role != Role.CHECK || parameter.getType() != Admission.class) {
            errors.add("%s: '%s' is not a supported parameter; %s"
                    .formatted(
                            qualifiedName(method),
                            parameter.getName(),
                            role == Role.CHECK
                                    ? "a @Check method takes the object and an Admission"
                                    : "a @Defaults method takes only the object"));
        } else if (!PlanReader.admissionMatchesResourceType(method, parameter)) {
            errors.add(PlanReader.kindMismatchMessage(qualifiedName(method), method));
        }
        return new Input.AdmissionInput();
    }

    private String qualifiedName(Method method) {
        return webhookClass.getSimpleName() + "." + method.getName();
    }
}
