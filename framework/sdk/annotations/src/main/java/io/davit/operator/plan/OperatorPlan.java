package io.davit.operator.plan;

import io.davit.operator.Operator;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespaced;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The model of an operator class, read once at startup, and at build time by the generator.
 *
 * @param type the operator class
 * @param name the operator's name in the cluster
 * @param resource the kind that it reconciles
 * @param selector a label selector, or empty
 * @param steps its methods in dependency order
 * @param retired kinds that earlier releases created
 */
public record OperatorPlan(
        Class<?> type,
        String name,
        Class<? extends HasMetadata> resource,
        String selector,
        List<Step> steps,
        List<Class<? extends HasMetadata>> retired) {

    /**
     * Reads and validates the class.
     *
     * @throws InvalidOperatorException listing all errors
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

    /** Returns whether the resource is namespaced. */
    public boolean namespaced() {
        return isNamespaced(resource);
    }

    public static boolean isNamespaced(Class<?> kind) {
        return Namespaced.class.isAssignableFrom(kind);
    }

    /**
     * Returns whether deleting the resource requires more than garbage collection: a cleanup method, or objects that
     * cannot have an owner reference because they are in other namespaces.
     */
    public boolean needsFinalizer() {
        return cleanup().isPresent()
                || steps(Role.DESIRED).anyMatch(step -> !step.desired().keep() && !isOwned(step));
    }

    /**
     * Returns whether a method's objects get an owner reference to the resource, so that they are garbage collected
     * with it.
     */
    public boolean isOwned(Step desired) {
        Class<?> kind = desired.gives().type();
        return !desired.desired().keep()
                && (!namespaced() || (isNamespaced(kind) && !desired.desired().anyNamespace()));
    }

    static Optional<Operator> annotation(Class<?> type) {
        return Optional.ofNullable(type.getAnnotation(Operator.class));
    }
}
