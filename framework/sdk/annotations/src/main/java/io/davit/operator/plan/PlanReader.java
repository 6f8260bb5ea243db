package io.davit.operator.plan;

import io.davit.operator.Admission;
import io.davit.operator.Desired;
import io.davit.operator.Disruption;
import io.davit.operator.Done;
import io.davit.operator.Events;
import io.davit.operator.ExternalIdentity;
import io.davit.operator.HomeCluster;
import io.davit.operator.Live;
import io.davit.operator.Now;
import io.davit.operator.Operator;
import io.davit.operator.Outcome;
import io.davit.operator.Problems;
import io.davit.operator.Progress;
import io.davit.operator.Ready;
import io.davit.operator.RestartOnChange;
import io.davit.operator.TaskContext;
import io.davit.operator.TaskState;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.CustomResource;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.core.ResolvableType;
import org.springframework.util.ClassUtils;

/** Reads an operator class into an {@link OperatorPlan}, or reports all of its errors. */
final class PlanReader {

    private final Class<?> operatorClass;
    private final List<Method> methods;
    private final Map<String, Method> dependencyMethodsByName = new LinkedHashMap<>();
    private final List<String> errors = new ArrayList<>();

    private final AnnotationPlaceholders placeholders;

    PlanReader(Class<?> operatorClass, @Nullable UnaryOperator<String> resolver) {
        this.placeholders = new AnnotationPlaceholders(resolver, errors);
        this.operatorClass = operatorClass;
        this.methods = annotatedMethods(operatorClass);
    }

    OperatorPlan read() {
        if (methods.isEmpty()) {
            throw new InvalidOperatorException(List.of(operatorClass.getSimpleName()
                    + ": no method declares a desired state; annotate one with @Desired, @External or @Reported"));
        }
        Operator settings = OperatorPlan.findOperatorAnnotation(operatorClass)
                .map(each -> placeholders.resolve(each, operatorClass.getSimpleName()))
                .orElse(null);
        methods.forEach(this::validateSignature);
        throwIfInvalid();
        Class<? extends HasMetadata> resource = resolveResourceType();
        validateUniqueNames();
        throwIfInvalid();
        methods.stream()
                .filter(method -> roleOf(method).hasInjectableResult())
                .forEach(each -> dependencyMethodsByName.put(each.getName(), each));
        List<Step> steps = methods.stream().map(this::readStep).toList();
        new StepValidator(operatorClass, resource, steps, errors).validate();
        String name = operatorName(resource);
        throwIfInvalid();
        new IneffectiveDeclarations(operatorClass, resource, steps, errors).validate();
        List<Step> ordered = StepSorter.sort(operatorClass, steps, errors);
        throwIfInvalid();
        return new OperatorPlan(
                operatorClass,
                name,
                resource,
                settings == null ? "" : settings.selector(),
                ordered,
                settings == null ? List.of() : retiredKinds(settings));
    }

    /** Returns the annotated methods of the class and its supertypes in a deterministic order. */
    static List<Method> annotatedMethods(Class<?> type) {
        Map<String, Method> methodsBySignature = new TreeMap<>();
        for (Class<?> current = type; current != null && current != Object.class; current = current.getSuperclass()) {
            collectAnnotated(current.getDeclaredMethods(), type, methodsBySignature);
        }
        collectAnnotated(type.getMethods(), type, methodsBySignature); // the default methods of interfaces
        return List.copyOf(methodsBySignature.values());
    }

    private static void collectAnnotated(Method[] methods, Class<?> type, Map<String, Method> methodsBySignature) {
        for (Method method : methods) {
            if (Role.of(method).isPresent() && !method.isSynthetic()) {
                List<Class<?>> parameters = IntStream.range(0, method.getParameterCount())
                        .<Class<?>>mapToObj(i -> ResolvableType.forMethodParameter(method, i, type)
                                .toClass())
                        .toList();
                methodsBySignature.putIfAbsent(method.getName() + parameters, method);
            }
        }
    }

    private void validateSignature(Method method) {
        if (Modifier.isPrivate(method.getModifiers()) || Modifier.isStatic(method.getModifiers())) {
            errors.add(qualifiedName(method) + " is private or static; make it a package-private instance method");
        }
        if (Role.annotationNames(method).size() > 1) {
            errors.add("%s is annotated with %s; write one method for each"
                    .formatted(qualifiedName(method), String.join(" and ", Role.annotationNames(method))));
        }
        if (method.getParameterCount() == 0) {
            errors.add(qualifiedName(method) + " has no parameters; the first one is the resource");
        } else if (!HasMetadata.class.isAssignableFrom(firstParameterType(method))) {
            errors.add("%s: the first parameter must be the resource, not a %s"
                    .formatted(qualifiedName(method), firstParameterType(method).getSimpleName()));
        } else if (!method.getParameters()[0].isNamePresent() && errors.isEmpty()) {
            errors.add(operatorClass.getSimpleName() + ": no parameter names; compile with -parameters");
        }
    }

    /** An inherited method may take a supertype of the resource. */
    private Class<? extends HasMetadata> resolveResourceType() {
        Method mostSpecificMethod = methods.stream()
                .reduce((one, other) -> firstParameterType(one) != firstParameterType(other)
                                && firstParameterType(one).isAssignableFrom(firstParameterType(other))
                        ? other
                        : one)
                .orElseThrow();
        Class<?> kind = firstParameterType(mostSpecificMethod);
        methods.stream()
                .filter(method -> !firstParameterType(method).isAssignableFrom(kind))
                .forEach(method -> errors.add("%s takes a %s first, %s a %s; an operator reconciles only one kind"
                        .formatted(
                                qualifiedName(method),
                                firstParameterType(method).getSimpleName(),
                                dotPrefixedName(mostSpecificMethod),
                                kind.getSimpleName())));
        if (!ResultValidator.isApiResourceClass(kind)) {
            errors.add("%s takes a %s first, which is not a kind; take a class with @Group and @Version"
                    .formatted(qualifiedName(mostSpecificMethod), kind.getSimpleName()));
        }
        return kind.asSubclass(HasMetadata.class);
    }

    private Class<?> firstParameterType(Method method) {
        return ResolvableType.forMethodParameter(method, 0, operatorClass).toClass();
    }

    /** Returns what other methods receive from a method. Objects are converted to the declared kinds. */
    private Shape resultShape(Method method) {
        ResolvableType declared = ResolvableType.forMethodReturnType(method, operatorClass);
        if (roleOf(method).hasSideEffects() || roleOf(method) == Role.OBSERVED) {
            return replaceVoidWithDone(
                    Shape.of(AsyncResults.isAwaitable(declared.toClass()) ? declared.getGeneric(0) : declared));
        }
        Shape returned = Shape.of(declared);
        if (method.getAnnotation(Desired.class) instanceof Desired desired
                && desired.kinds().length > 0
                && HasMetadata.class.isAssignableFrom(returned.type())) {
            Class<?> common = Stream.of(desired.kinds()).allMatch(returned.type()::isAssignableFrom)
                    ? returned.type()
                    : HasMetadata.class;
            return new Shape(returned.cardinality(), desired.kinds().length == 1 ? desired.kinds()[0] : common);
        }
        return returned;
    }

    private static Shape replaceVoidWithDone(Shape shape) {
        return shape.type() == void.class || shape.type() == Void.class
                ? new Shape(shape.cardinality(), Done.class)
                : shape;
    }

    private Shape parameterShape(Method method, Parameter parameter) {
        int index = List.of(method.getParameters()).indexOf(parameter);
        return Shape.of(ResolvableType.forMethodParameter(method, index, operatorClass));
    }

    private void validateUniqueNames() {
        Set<String> names = new HashSet<>();
        methods.stream()
                .filter(method -> !names.add(method.getName()))
                .forEach(method -> errors.add(qualifiedName(method)
                        + " is overloaded; parameters are resolved by method name, so rename one"));
    }

    private Step readStep(Method method) {
        List<Input> inputs = new ArrayList<>();
        inputs.add(new Input.Resource());
        Stream.of(method.getParameters()).skip(1).forEach(parameter -> inputs.add(readInput(method, parameter)));
        List<Annotation> annotations = Stream.of(method.getAnnotations())
                .filter(each -> each.annotationType().getPackageName().equals(Operator.class.getPackageName()))
                .map(each -> placeholders.resolve(each, qualifiedName(method)))
                .toList();
        return new Step(method, roleOf(method), resultShape(method), List.copyOf(inputs), annotations);
    }

    private Input readInput(Method method, Parameter parameter) {
        if (roleOf(method).takesMember() && parameter.equals(method.getParameters()[1])) {
            return new Input.MemberInput(
                    ResolvableType.forMethodParameter(method, 1, operatorClass).toClass());
        }
        if (parameter.getType() == Disruption.class) {
            return new Input.DisruptionInput();
        }
        if (parameter.getType() == Now.class) {
            return new Input.Time();
        }
        if (parameter.getType() == Events.class) {
            return new Input.EventRecorderInput();
        }
        if (parameter.getType() == Problems.class) {
            return new Input.ProblemsInput();
        }
        if (parameter.getType() == HomeCluster.class) {
            return new Input.HomeClusterInput();
        }
        if (parameter.getType() == ExternalIdentity.class) {
            return new Input.ExternalIdentityInput();
        }
        if (parameter.getType() == Progress.class || parameter.getType() == TaskContext.class) {
            validateProgressParameter(method, parameter);
            return new Input.Progress();
        }
        if (parameter.getType() == Admission.class) {
            if (roleOf(method) != Role.CHECK) {
                errors.add(qualifiedName(method)
                        + " takes an Admission; only a @Check method receives admission requests");
            } else if (!parameterShape(method, parameter).type().isAssignableFrom(firstParameterType(method))) {
                errors.add(kindMismatchMessage(qualifiedName(method), method));
            }
            return new Input.AdmissionInput();
        }
        Shape expectedShape = parameterShape(method, parameter);
        Method source = dependencyMethodsByName.get(parameter.getName());
        if (source == null) {
            errors.add("%s: no method named '%s' provides this parameter%s"
                    .formatted(
                            qualifiedName(method),
                            parameter.getName(),
                            suggestParameterName(method, parameter.getName(), expectedShape)));
            return new Input.Time();
        }
        Shape shape = resultShape(source);
        if (parameter.isAnnotationPresent(Live.class)) {
            validateLiveParameter(method, parameter, source);
            return new Input.Live(parameter.getName(), expectedShape.cardinality());
        }
        if (parameter.getType() == TaskState.class) {
            if (roleOf(source) != Role.TASK
                    || !replaceVoidWithDone(expectedShape).type().isAssignableFrom(shape.type())) {
                errors.add("%s: '%s' is not a @Task method that returns %s"
                        .formatted(qualifiedName(method), parameter.getName(), expectedShape));
            } else if (roleOf(method) == Role.READY || roleOf(method) == Role.CLEANUP) {
                errors.add("%s cannot take a TaskState; take the status instead".formatted(qualifiedName(method)));
            }
            return new Input.TaskStateInput(parameter.getName());
        }
        if (parameter.getType() == Outcome.class
                && (source.equals(method)
                        || roleOf(method) == Role.READY
                        || roleOf(method) == Role.CLEANUP
                        || parameter.isAnnotationPresent(RestartOnChange.class))) {
            errors.add("%s cannot take '%s' as an Outcome; take the result itself"
                    .formatted(qualifiedName(method), parameter.getName()));
        } else if (!ClassUtils.isAssignable(expectedShape.type(), shape.type())) {
            errors.add("%s: '%s' is a %s, not a %s"
                    .formatted(
                            qualifiedName(method),
                            parameter.getName(),
                            shape.type().getSimpleName(),
                            expectedShape.type().getSimpleName()));
        } else if (roleOf(method) == Role.READY && roleOf(source) != Role.OBSERVED) {
            if (expectedShape.cardinality() != Shape.Cardinality.ONE) {
                errors.add("%s is called for each object; declare '%s' as %s"
                        .formatted(
                                qualifiedName(method),
                                parameter.getName(),
                                shape.type().getSimpleName()));
            }
        } else if (source.equals(method)) {
            validatePreviousResultParameter(method, parameter, expectedShape, shape);
            return new Input.Previous(expectedShape.cardinality());
        } else {
            validateResultParameter(method, parameter, expectedShape, shape);
        }
        Input.Result result = new Input.Result(
                parameter.getName(), expectedShape.cardinality(), parameter.isAnnotationPresent(Ready.class));
        if (parameter.getType() == Outcome.class) {
            return new Input.OutcomeInput(result);
        }
        if (roleOf(method) == Role.OBSERVED
                && roleOf(source) == Role.DESIRED
                && !parameter.isAnnotationPresent(Ready.class)) {
            return new Input.Live(parameter.getName(), expectedShape.cardinality());
        }
        return result;
    }

    /** Returns whether the type argument of the {@code Admission} parameter matches the method's resource parameter. */
    static boolean admissionMatchesResourceType(Method method, Parameter admission) {
        return Shape.of(admission.getParameterizedType()).type().isAssignableFrom(method.getParameterTypes()[0]);
    }

    static String kindMismatchMessage(String location, Method method) {
        String kind = method.getParameterTypes()[0].getSimpleName();
        return "%s takes a %s; declare Admission<%s> as its second parameter".formatted(location, kind, kind);
    }

    private void validateProgressParameter(Method method, Parameter parameter) {
        Class<?> type = resultShape(method).type();
        Class<?> returned = type == Done.class ? Void.class : type;
        if (parameter.getType() == TaskContext.class && roleOf(method) != Role.TASK) {
            errors.add(qualifiedName(method) + " takes a TaskContext; annotate it with @Task");
        } else if (roleOf(method) != Role.EXTERNAL && roleOf(method) != Role.TASK) {
            errors.add(qualifiedName(method) + " takes a Progress; only an @External method runs in the background");
        } else if (parameterShape(method, parameter).type() != returned) {
            errors.add("%s reports a different type than it returns; declare %s<%s>"
                    .formatted(qualifiedName(method), parameter.getType().getSimpleName(), returned.getSimpleName()));
        }
    }

    private void validateLiveParameter(Method method, Parameter parameter, Method source) {
        Shape declared = parameterShape(method, parameter);
        Shape live = resultShape(source).orNone();
        if (roleOf(source) != Role.DESIRED) {
            errors.add("%s: @Live applies only to the dependents of a @Desired method, not to '%s'"
                    .formatted(qualifiedName(method), parameter.getName()));
        } else if (source.equals(method) || roleOf(method) == Role.CLEANUP || roleOf(method) == Role.READY) {
            errors.add("%s receives the live objects of '%s' anyway; remove @Live"
                    .formatted(qualifiedName(method), parameter.getName()));
        } else if (parameter.getType() == Outcome.class
                || declared.cardinality() != live.cardinality()
                || !declared.type().isAssignableFrom(live.type())) {
            errors.add("%s: '%s' is @Live, so it may not exist yet; declare it as %s"
                    .formatted(qualifiedName(method), parameter.getName(), live));
        }
    }

    private void validatePreviousResultParameter(Method method, Parameter parameter, Shape expectedShape, Shape shape) {
        if (expectedShape.cardinality() != shape.orNone().cardinality()) {
            errors.add("%s: '%s' is the method's previous result, which may not exist yet; declare it as %s"
                    .formatted(qualifiedName(method), parameter.getName(), shape.orNone()));
        }
    }

    private void validateResultParameter(Method method, Parameter parameter, Shape expectedShape, Shape shape) {
        boolean list = shape.cardinality() == Shape.Cardinality.LIST;
        String declaration = parameter.getType() == Outcome.class ? "Outcome<" + shape + ">" : shape.toString();
        if (list != (expectedShape.cardinality() == Shape.Cardinality.LIST)) {
            errors.add("%s: '%s' returns %s; declare it as %s"
                    .formatted(
                            qualifiedName(method), parameter.getName(), list ? "a list" : "one object", declaration));
        } else if (shape.cardinality() == Shape.Cardinality.OPTIONAL
                && expectedShape.cardinality() == Shape.Cardinality.ONE) {
            errors.add("%s: '%s' may be absent; declare it as %s"
                    .formatted(qualifiedName(method), parameter.getName(), declaration));
        } else if (roleOf(method) == Role.CLEANUP && expectedShape.cardinality() == Shape.Cardinality.ONE) {
            errors.add("%s: '%s' may be missing during cleanup; declare it as %s"
                    .formatted(
                            qualifiedName(method),
                            parameter.getName(),
                            new Shape(Shape.Cardinality.OPTIONAL, shape.type())));
        }
    }

    private String suggestParameterName(Method method, String name, Shape expectedShape) {
        return dependencyMethodsByName.values().stream()
                .filter(source -> !source.equals(method))
                .filter(source -> expectedShape
                        .type()
                        .isAssignableFrom(resultShape(source).type()))
                .map(Method::getName)
                .min(Comparator.comparingInt(other -> EditDistance.distance(name, other)))
                .map("; did you mean '%s'?"::formatted)
                .orElse("");
    }

    private String operatorName(Class<? extends HasMetadata> resource) {
        Optional<String> configured = OperatorPlan.findOperatorAnnotation(operatorClass)
                .map(Operator::name)
                .filter(name -> !name.isEmpty());
        if (configured.isEmpty() && !CustomResource.class.isAssignableFrom(resource)) {
            errors.add(
                    "%s: %s is not a custom resource; set @Operator(name = \"…\"), which is used to label the objects it creates"
                            .formatted(operatorClass.getSimpleName(), resource.getSimpleName()));
            return "";
        }
        String name = configured.orElseGet(() -> HasMetadata.getFullResourceName(resource));
        if (!OperatorName.isValid(name)) {
            errors.add("%s: '%s' is not a valid operator name; use at most 120 lower case letters, digits, '-' and '.'"
                    .formatted(operatorClass.getSimpleName(), name));
        }
        return name;
    }

    private List<Class<? extends HasMetadata>> retiredKinds(Operator settings) {
        List<Class<? extends HasMetadata>> kinds = new ArrayList<>();
        for (Class<?> kind : settings.retired()) {
            if (HasMetadata.class.isAssignableFrom(kind)) {
                kinds.add(kind.asSubclass(HasMetadata.class));
            } else {
                errors.add("%s: retired lists %s, which is not a kind"
                        .formatted(operatorClass.getSimpleName(), kind.getSimpleName()));
            }
        }
        throwIfInvalid();
        return List.copyOf(kinds);
    }

    private void throwIfInvalid() {
        if (!errors.isEmpty()) {
            throw new InvalidOperatorException(errors);
        }
    }

    private static Role roleOf(Method method) {
        return Role.of(method).orElseThrow();
    }

    private String qualifiedName(Method method) {
        return operatorClass.getSimpleName() + dotPrefixedName(method);
    }

    private static String dotPrefixedName(Method method) {
        return "." + method.getName();
    }
}
