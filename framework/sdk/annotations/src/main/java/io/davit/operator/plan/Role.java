package io.davit.operator.plan;

import io.davit.operator.BeforeDisruption;
import io.davit.operator.Check;
import io.davit.operator.Cleanup;
import io.davit.operator.Defaults;
import io.davit.operator.Derived;
import io.davit.operator.Desired;
import io.davit.operator.External;
import io.davit.operator.Join;
import io.davit.operator.Observed;
import io.davit.operator.Ready;
import io.davit.operator.Related;
import io.davit.operator.Reported;
import io.davit.operator.TargetCluster;
import io.davit.operator.Task;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** The role of an operator method. Methods that do not depend on each other run in the order of these constants. */
public enum Role {
    DEFAULTS(Defaults.class),
    CHECK(Check.class),
    RELATED(Related.class),
    /** A method that computes a value, which may be the name of a target. */
    DERIVED(Derived.class, TargetCluster.class),
    DESIRED(Desired.class),
    /** A {@code @Desired} method with {@code partial = true}, whose objects are not dependents. */
    PARTIAL(Desired.class),
    OBSERVED(Observed.class),
    EXTERNAL(External.class),
    TASK(Task.class),
    REPORTED(Reported.class),
    READY(Ready.class),
    GUARD(BeforeDisruption.class),
    JOIN(Join.class),
    CLEANUP(Cleanup.class);

    @SuppressWarnings("ImmutableEnumChecker") // the list is unmodifiable
    private final List<Class<? extends Annotation>> annotations;

    Role(Class<? extends Annotation> annotation) {
        this.annotations = List.of(annotation);
    }

    Role(Class<? extends Annotation> annotation, Class<? extends Annotation> alternative) {
        this.annotations = List.of(annotation, alternative);
    }

    /** Returns the method's annotations that assign a role, such as {@code @Desired}. */
    static List<String> annotationNames(Method method) {
        return Arrays.stream(values())
                .flatMap(role -> role.annotations.stream())
                .filter(method::isAnnotationPresent)
                .map(annotation -> "@" + annotation.getSimpleName())
                .distinct()
                .toList();
    }

    static Optional<Role> of(Method method) {
        if (method.getAnnotation(Desired.class) instanceof Desired desired && desired.partial()) {
            return Optional.of(PARTIAL);
        }
        return Arrays.stream(values())
                .filter(role -> role.annotations.stream().anyMatch(method::isAnnotationPresent))
                .findFirst();
    }

    /** Returns whether other methods may take the result as a parameter. */
    boolean hasInjectableResult() {
        return hasObjects() || this == DERIVED || this == OBSERVED || this == EXTERNAL || this == TASK;
    }

    /** Returns whether the method returns or references Kubernetes objects. */
    public boolean hasObjects() {
        return this == RELATED || this == DESIRED || this == PARTIAL;
    }

    /** Returns whether the method itself changes something, instead of only describing a desired state. */
    public boolean hasSideEffects() {
        return this == EXTERNAL || this == TASK || this == CLEANUP || takesMember();
    }

    /** Returns whether the method's second parameter is a member of a replicated system. */
    public boolean takesMember() {
        return this == GUARD || this == JOIN;
    }
}
