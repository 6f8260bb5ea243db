package io.davit.operator.runtime.reconcile;

import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Role;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.apply.Marks;
import io.davit.operator.runtime.watch.Key;
import io.davit.operator.runtime.watch.Scope;
import io.davit.operator.runtime.watch.Watched;
import io.davit.operator.runtime.watch.Watches;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** The caches of an operator's dependent objects, indexed by resource. */
final class OwnObjects {

    private static final String RESOURCE = "resource";

    private final Marks marks;
    private final Map<Class<?>, Watched<?>> watches = new LinkedHashMap<>();

    OwnObjects(OperatorPlan plan, Marks marks, Watches shared, Set<String> namespaces) {
        this.marks = marks;
        Stream.concat(
                        plan.steps(Role.DESIRED)
                                .<Class<?>>map(step -> step.gives().type()),
                        plan.retired().stream())
                .distinct()
                .forEach(type -> watches.put(
                        type,
                        watch(
                                type.asSubclass(HasMetadata.class),
                                shared,
                                mayBeAnywhere(plan, type) ? Set.of() : namespaces)));
    }

    /** Returns whether the operator creates objects of the kind outside the namespaces of their resources. */
    private static boolean mayBeAnywhere(OperatorPlan plan, Class<?> type) {
        return !plan.namespaced()
                || plan.steps(Role.DESIRED)
                        .anyMatch(step ->
                                step.gives().type() == type && step.desired().anyNamespace());
    }

    private <T extends HasMetadata> Watched<T> watch(Class<T> type, Watches shared, Set<String> namespaces) {
        Scope<T> scope = new Scope<>(Kind.of(type), marks.selector(), "", namespaces, marks.operator());
        return shared.of(
                scope,
                RESOURCE,
                object -> marks.resourceOf(object).map(Key::toString).stream().toList());
    }

    Collection<Watched<?>> watches() {
        return watches.values();
    }

    @SuppressWarnings("unchecked")
    <T extends HasMetadata> Watched<T> of(Class<T> type) {
        return (Watched<T>) Objects.requireNonNull(watches.get(type), () -> "no watch of " + type);
    }

    /** Returns the existing objects that the method created for the resource, sorted by name. */
    List<? extends HasMetadata> of(Key resource, Step desired) {
        return of(resource, desired.gives().type().asSubclass(HasMetadata.class)).stream()
                .filter(object -> marks.partOf(object).equals(desired.desired().value()))
                .toList();
    }

    /** Returns the resource's dependents of one kind. */
    <T extends HasMetadata> List<T> of(Key resource, Class<T> type) {
        return of(type).find(RESOURCE, resource.toString());
    }

    /** Returns all dependents of the resource. */
    Stream<? extends HasMetadata> all(Key resource) {
        return watches.keySet().stream().flatMap(type -> of(resource, type.asSubclass(HasMetadata.class)).stream());
    }

    /** Returns the resources that have dependents. */
    Stream<Key> resources() {
        return watches.values().stream()
                .flatMap(watched -> watched.all().stream())
                .flatMap(object -> marks.resourceOf(object).stream())
                .distinct();
    }
}
