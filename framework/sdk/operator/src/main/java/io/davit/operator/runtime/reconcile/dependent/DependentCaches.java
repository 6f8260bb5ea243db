package io.davit.operator.runtime.reconcile.dependent;

import io.davit.operator.cache.Key;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Role;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.apply.ComponentSettings;
import io.davit.operator.runtime.apply.Location;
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
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The caches of an operator's dependent objects, indexed by resource. */
public final class DependentCaches {

    private static final String OWNER_INDEX_NAME = "resource";

    private final OperatorPlan plan;
    private final OwnershipMetadata ownershipMetadata;
    private final Map<Class<?>, InformerCache<?>> cachesByType = new LinkedHashMap<>();

    public DependentCaches(
            OperatorPlan plan,
            OwnershipMetadata ownershipMetadata,
            InformerFactory informerFactory,
            Set<String> namespaces) {
        this.plan = plan;
        this.ownershipMetadata = ownershipMetadata;
        Location location = ownershipMetadata.location();
        Stream.concat(methods().<Class<?>>flatMap(step -> step.kinds().stream()), location.retiredKinds(plan).stream())
                .distinct()
                .forEach(type -> cachesByType.put(
                        type,
                        createCache(
                                type.asSubclass(HasMetadata.class),
                                informerFactory,
                                usesAnyNamespace(type) ? location.namespaces() : namespaces)));
    }

    private Stream<Step> methods() {
        return plan.steps(Role.DESIRED).filter(ownershipMetadata.location()::holdsObjectsOf);
    }

    /** Returns whether the operator creates objects of the kind outside the namespaces of their resources. */
    private boolean usesAnyNamespace(Class<?> type) {
        return !plan.namespaced() || methods().anyMatch(step -> step.kinds().contains(type) && step.usesAnyNamespace());
    }

    private <T extends HasMetadata> InformerCache<T> createCache(
            Class<T> type, InformerFactory informerFactory, Set<String> namespaces) {
        WatchScope<T> scope = new WatchScope<>(
                Kind.of(type), ownershipMetadata.labelSelector(), "", namespaces, ownershipMetadata.operatorName());
        return informerFactory.dependentCache(scope, OWNER_INDEX_NAME, this::findResource);
    }

    private Optional<Key> findResource(HasMetadata object) {
        String namespace = Key.of(object).namespace();
        return ownershipMetadata
                .findPrimaryKey(object)
                .filter(resource -> namespace == null
                        || namespace.equals(ownershipMetadata.location().namespaceOf(resource))
                        || mayBeInAnyNamespace(object));
    }

    /** The settings of a retired method are unknown. Its objects are only deleted. */
    private boolean mayBeInAnyNamespace(HasMetadata object) {
        return new DeletionPlanner(plan, ownershipMetadata)
                .findStep(object)
                .map(step -> ComponentSettings.of(plan, step).anyNamespace())
                .orElseGet(() -> usesAnyNamespace(object.getClass())
                        || ownershipMetadata.location().retiredKinds(plan).contains(object.getClass()));
    }

    public Collection<InformerCache<?>> caches() {
        return cachesByType.values();
    }

    @SuppressWarnings("unchecked")
    public <T extends HasMetadata> InformerCache<T> cacheFor(Class<T> type) {
        return (InformerCache<T>) Objects.requireNonNull(cachesByType.get(type), () -> "no watch of " + type);
    }

    /** Returns a dependent of any resource; empty also if the operator has no objects of its kind. */
    public Optional<? extends HasMetadata> find(ObjectId id) {
        InformerCache<?> cache = cachesByType.get(id.type());
        return cache == null ? Optional.empty() : cache.get(id.key());
    }

    /** Returns the existing objects that the method created for the resource, sorted by name. */
    public List<? extends HasMetadata> listDependents(HasMetadata resource, Step desired) {
        return desired.kinds().stream()
                .<HasMetadata>flatMap(type -> listDependents(Key.of(resource), type).stream())
                .filter(object -> ownershipMetadata.isTrusted(object, resource))
                .filter(object -> ownershipMetadata
                        .componentNameOf(object)
                        .equals(desired.desiredAnnotation().value()))
                .toList();
    }

    /** Returns the resource's dependents of one kind. */
    private <T extends HasMetadata> List<T> listDependents(Key resource, Class<T> type) {
        return cacheFor(type).find(OWNER_INDEX_NAME, resource.toString());
    }

    /** Returns all dependents of the resource, also those that no method may receive because they are not trusted. */
    public Stream<? extends HasMetadata> listAllDependents(Key resource) {
        return cachesByType.keySet().stream()
                .flatMap(type -> listDependents(resource, type.asSubclass(HasMetadata.class)).stream());
    }

    /** Returns the resources that have dependents. */
    public Stream<Key> ownerKeys() {
        return cachesByType.values().stream()
                .flatMap(informerCache -> informerCache.indexKeys(OWNER_INDEX_NAME))
                .map(Key::parse)
                .distinct();
    }
}
