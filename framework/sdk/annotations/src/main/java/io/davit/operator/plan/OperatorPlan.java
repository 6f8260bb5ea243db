package io.davit.operator.plan;

import io.davit.operator.Operator;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespaced;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What an operator's class says, read once at start, and at build time by the generator.
 *
 * @param type the class with the methods
 * @param name the operator's name in the cluster
 * @param resource the kind that it reconciles
 * @param selector a label selector, or empty
 * @param steps its methods in an order in which each comes after those whose results it takes
 * @param retired kinds that earlier releases made
 */
public record OperatorPlan(
        Class<?> type,
        String name,
        Class<? extends HasMetadata> resource,
        String selector,
        List<Step> steps,
        List<Class<? extends HasMetadata>> retired) {

    /**
     * Reads the class.
     *
     * @throws OperatorMistakes with all mistakes at once
     */
    public static OperatorPlan of(Class<?> type) {
        return new PlanReader(type).read();
    }

    public Stream<Step> steps(Role role) {
        return steps.stream().filter(step -> step.role() == role);
    }

    public Optional<Step> cleanup() {
        return steps(Role.CLEANUP).findFirst();
    }

    /** Whether the resource is in a namespace. */
    public boolean namespaced() {
        return isNamespaced(resource);
    }

    public static boolean isNamespaced(Class<?> kind) {
        return Namespaced.class.isAssignableFrom(kind);
    }

    /**
     * Whether something is left to do when the resource is deleted that garbage collection does not: a cleanup, or objects that cannot be
     * owned across namespaces.
     */
    public boolean needsFinalizer() {
        return cleanup().isPresent()
                || steps(Role.DESIRED).anyMatch(step -> !step.desired().keep() && !isOwned(step));
    }

    /** Whether a method's objects have the resource as their owner, so that garbage collection deletes them with it. */
    public boolean isOwned(Step desired) {
        Class<?> kind = desired.gives().type();
        return !desired.desired().keep()
                && (!namespaced() || (isNamespaced(kind) && !desired.desired().anyNamespace()));
    }

    static Optional<Operator> annotation(Class<?> type) {
        return Optional.ofNullable(type.getAnnotation(Operator.class));
    }
}
