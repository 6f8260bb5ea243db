package io.davit.operator.runtime.reconcile;

import io.davit.operator.cache.Key;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Role;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.apply.OwnershipMetadata;
import io.davit.operator.runtime.informer.InformerCache;
import io.davit.operator.runtime.informer.InformerFactory;
import io.davit.operator.runtime.informer.WatchScope;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** The caches of an operator's dependent objects, indexed by resource. */
final class DependentCaches {

    private static final String RESOURCE_INDEX = "resource";

    private final OwnershipMetadata metadata;
    private final Map<Class<?>, InformerCache<?>> caches = new LinkedHashMap<>();

    DependentCaches(OperatorPlan plan, OwnershipMetadata metadata, InformerFactory shared, Set<String> namespaces) {
        this.metadata = metadata;
        Stream.concat(
                        plan.steps(Role.DESIRED).<Class<?>>flatMap(step -> step.kinds().stream()),
                        plan.retired().stream())
                .distinct()
                .forEach(type -> caches.put(
                        type,
                        watch(
                                type.asSubclass(HasMetadata.class),
                                shared,
                                usesAnyNamespace(plan, type) ? Set.of() : namespaces)));
    }

    /** Returns whether the operator creates objects of the kind outside the namespaces of their resources. */
    private static boolean usesAnyNamespace(OperatorPlan plan, Class<?> type) {
        return !plan.namespaced()
                || plan.steps(Role.DESIRED)
                        .anyMatch(step ->
                                step.kinds().contains(type) && step.desired().anyNamespace());
    }

    private <T extends HasMetadata> InformerCache<T> watch(
            Class<T> type, InformerFactory shared, Set<String> namespaces) {
        WatchScope<T> scope =
                new WatchScope<>(Kind.of(type), metadata.selector(), "", namespaces, metadata.operatorName());
        return shared.dependentCache(scope, RESOURCE_INDEX, metadata::resourceOf);
    }

    Collection<InformerCache<?>> caches() {
        return caches.values();
    }

    @SuppressWarnings("unchecked")
    <T extends HasMetadata> InformerCache<T> cacheFor(Class<T> type) {
        return (InformerCache<T>) Objects.requireNonNull(caches.get(type), () -> "no watch of " + type);
    }

    /** Returns the existing objects that the method created for the resource, sorted by name. */
    List<? extends HasMetadata> listDependents(Key resource, Step desired) {
        return desired.kinds().stream()
                .<HasMetadata>flatMap(type -> listDependents(resource, type).stream())
                .filter(object ->
                        metadata.partOf(object).equals(desired.desired().value()))
                .toList();
    }

    /** Returns the resource's dependents of one kind. */
    <T extends HasMetadata> List<T> listDependents(Key resource, Class<T> type) {
        return cacheFor(type).find(RESOURCE_INDEX, resource.toString());
    }

    /** Returns all dependents of the resource. */
    Stream<? extends HasMetadata> listAll(Key resource) {
        return caches.keySet().stream()
                .flatMap(type -> listDependents(resource, type.asSubclass(HasMetadata.class)).stream());
    }

    /** Returns the resources that have dependents. */
    Stream<Key> ownerKeys() {
        return caches.values().stream()
                .flatMap(informerCache -> informerCache.indexKeys(RESOURCE_INDEX))
                .map(Key::parse)
                .distinct();
    }
}
