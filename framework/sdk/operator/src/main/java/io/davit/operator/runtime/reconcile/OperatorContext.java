package io.davit.operator.runtime.reconcile;

import io.davit.operator.cache.Key;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Role;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.DeepCopy;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.apply.Applier;
import io.davit.operator.runtime.apply.ComponentSettings;
import io.davit.operator.runtime.apply.Ownership;
import io.davit.operator.runtime.apply.OwnershipMetadata;
import io.davit.operator.runtime.apply.PartialApplier;
import io.davit.operator.runtime.event.EventRecorder;
import io.davit.operator.runtime.informer.InformerCache;
import io.davit.operator.runtime.informer.InformerFactory;
import io.davit.operator.runtime.informer.WatchScope;
import io.davit.operator.runtime.leaderelection.LeaderCallGuard;
import io.davit.operator.runtime.schedule.OperatorClock;
import io.davit.operator.runtime.status.StatusWriter;
import io.davit.operator.runtime.workqueue.Backoff;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The state shared by all reconciliations of one operator in one cluster.
 *
 * @param namespaces the namespaces to watch, or empty for all
 * @param resourceCache the cache of the reconciled resources
 */
record OperatorContext<P extends HasMetadata>(
        OperatorPlan plan,
        Kind<P> kind,
        Set<String> namespaces,
        InformerCache<P> resourceCache,
        ResourceStates resourceStates,
        MethodInvoker invoker,
        OwnershipMetadata ownershipMetadata,
        ApiClient api,
        Ownership ownership,
        Applier applier,
        PartialApplier partialApplier,
        StatusWriter<P> statusWriter,
        DependentCaches dependentCaches,
        RelatedObjects relatedObjects,
        OptionalKinds optionalKinds,
        Finalizer finalizer,
        ExternalSupport externalSupport,
        BackgroundWork backgroundWork,
        EventRecorder eventRecorder,
        OperatorClock clock,
        ObservationRegistry observationRegistry) {

    @SuppressWarnings("unchecked")
    static <P extends HasMetadata> OperatorContext<P> of(
            OperatorPlan plan,
            Object bean,
            ApiClient api,
            LeaderCallGuard leaderGuard,
            ExternalCallInterceptor externalCalls,
            InformerFactory informerFactory,
            Set<String> namespaces,
            EventRecorder events,
            OperatorClock clock,
            Backoff<Key> backoff,
            ObservationRegistry observations) {
        Kind<P> kind = Kind.of((Class<P>) plan.resource());
        OwnershipMetadata metadata = new OwnershipMetadata(plan.name(), kind);
        Ownership ownership = new Ownership(api, metadata, plan.formerFieldManagers());
        DependentCaches dependents = new DependentCaches(plan, metadata, informerFactory, namespaces);
        RelatedObjects related = new RelatedObjects(plan, informerFactory, namespaces);
        return new OperatorContext<>(
                plan,
                kind,
                namespaces,
                informerFactory.resourceCache(new WatchScope<>(kind, plan.selector(), "", namespaces, "")),
                new ResourceStates(),
                new MethodInvoker(
                        plan.type(),
                        plan.steps(),
                        bean,
                        resource -> DeepCopy.copyResource(api, resource),
                        leaderGuard,
                        externalCalls),
                metadata,
                api,
                ownership,
                new Applier(api.withCacheFieldManager(metadata.operatorName()), metadata, ownership),
                new PartialApplier(api, plan.name()),
                new StatusWriter<>(
                        api.withCacheFieldManager(""),
                        kind,
                        plan.name(),
                        ownership::takeOverStatusFields,
                        plan.steps(Role.TASK).map(TaskCondition::conditionType).collect(Collectors.toSet())),
                dependents,
                related,
                new OptionalKinds(
                        plan,
                        api,
                        informerFactory,
                        Stream.concat(dependents.caches().stream(), related.informerCaches().stream())),
                new Finalizer(api, plan.name(), plan.formerFinalizers()),
                ExternalSupport.of(plan, api, clock, backoff),
                new BackgroundWork(),
                events,
                clock,
                observations);
    }

    /**
     * Returns the settings of the method that returns such objects; null if an earlier release created the object and
     * no current method does.
     */
    @Nullable
    ComponentSettings findComponentSettings(HasMetadata object) {
        return findDesiredStep(object)
                .map(step -> ComponentSettings.of(plan, step))
                .orElse(null);
    }

    /** Returns the method that returns such objects. */
    Optional<Step> findDesiredStep(HasMetadata object) {
        return plan.steps(Role.DESIRED)
                .filter(step -> returnsKindOf(step, object)
                        && step.desiredAnnotation().value().equals(ownershipMetadata.componentNameOf(object)))
                .findFirst();
    }

    /**
     * Returns whether the object's metadata proves that the operator created it for this resource without {@code keep}.
     *
     * @param owner the resource; null if it is deleted, or if garbage collection will delete its dependents
     */
    boolean isDeletable(HasMetadata object, @Nullable HasMetadata owner) {
        return !object.isMarkedForDeletion() && isDeletableOrTerminating(object, owner);
    }

    /** Like {@link #isDeletable}, but also true for an object that is already being deleted. */
    boolean isDeletableOrTerminating(HasMetadata object, @Nullable HasMetadata owner) {
        return !ownershipMetadata.isRetained(object, findComponentSettings(object))
                && (ownershipMetadata.isTrackedByAnnotation(object)
                        || (owner != null && ownershipMetadata.isOwnedBy(object, owner)));
    }

    /** Whether a method returns objects of this kind, in any version. */
    static boolean returnsKindOf(Step desired, HasMetadata object) {
        Kind<?> kind = Kind.of(object);
        return desired.kinds().stream()
                .map(Kind::of)
                .anyMatch(other -> other.plural().equals(kind.plural())
                        && Objects.equals(HasMetadata.getGroup(other.type()), HasMetadata.getGroup(kind.type())));
    }

    /** Records a Warning Event. */
    void recordWarning(HasMetadata resource, String reason, String message) {
        eventRecorder.record(resource, plan.name(), EventRecorder.Type.Warning, reason, message);
    }

    /** Returns the caches of the kinds that the cluster serves. */
    Stream<InformerCache<?>> informerCaches() {
        return Stream.of(List.of(resourceCache), dependentCaches.caches(), relatedObjects.informerCaches())
                .<InformerCache<?>>flatMap(Collection::stream)
                .filter(cache -> !optionalKinds.isMissing(cache.scope().kind()));
    }

    /** Runs a step of a reconciliation in its own observation. */
    void observeStep(Step step, Runnable action) {
        Observation.createNotStarted("controller.runtime.reconcile.method", observationRegistry)
                .contextualName(plan.name() + " " + step.name())
                .lowCardinalityKeyValue("controller", plan.name())
                .lowCardinalityKeyValue("method", step.name())
                .observe(action);
    }
}
