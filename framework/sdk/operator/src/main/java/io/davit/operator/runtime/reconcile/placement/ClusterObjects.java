package io.davit.operator.runtime.reconcile.placement;

import io.davit.operator.CommonMetadata;
import io.davit.operator.Waiting;
import io.davit.operator.cache.Key;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Role;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.apply.Applier;
import io.davit.operator.runtime.apply.DeletionLog;
import io.davit.operator.runtime.apply.Ownership;
import io.davit.operator.runtime.apply.OwnershipMetadata;
import io.davit.operator.runtime.informer.InformerCache;
import io.davit.operator.runtime.informer.InformerFactory;
import io.davit.operator.runtime.reconcile.dependent.ChangeExecutor;
import io.davit.operator.runtime.reconcile.dependent.ChangePlanner;
import io.davit.operator.runtime.reconcile.dependent.DeletionPlanner;
import io.davit.operator.runtime.reconcile.dependent.DependentCaches;
import io.davit.operator.runtime.reconcile.dependent.DesiredObjects;
import io.davit.operator.runtime.reconcile.dependent.OptionalKinds;
import io.davit.operator.runtime.reconcile.dependent.Pruner;
import io.davit.operator.runtime.reconcile.related.RelatedObjects;
import io.davit.operator.runtime.reconcile.step.MethodInvoker;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The parts that read and write an operator's objects in one cluster: that of its resources, or a target. */
public record ClusterObjects(ApiClient api, RelatedObjects related, DesiredObjects desired, Pruner pruner) {

    /** Creates the parts for each cluster of one operator. */
    public record Factory(
            OperatorPlan plan,
            MethodInvoker invoker,
            DeletionLog deletions,
            @Nullable CommonMetadata commonMetadata) {

        /** @param namespaces the namespaces that hold the objects of the watched resources, or empty for all */
        public ClusterObjects create(
                ApiClient api, Ownership ownership, InformerFactory informers, Set<String> namespaces) {
            OwnershipMetadata metadata = ownership.metadata();
            Applier applier = new Applier(api.withCacheFieldManager(plan.name()), metadata, ownership, deletions);
            DependentCaches dependents = new DependentCaches(plan, metadata, informers, namespaces);
            RelatedObjects related = new RelatedObjects(plan, metadata.location(), informers, namespaces, deletions);
            OptionalKinds optionalKinds =
                    new OptionalKinds(plan, metadata.location(), api, informers, cachesOf(dependents, related));
            return new ClusterObjects(
                    api,
                    related,
                    new DesiredObjects(
                            plan,
                            metadata,
                            dependents,
                            new ChangePlanner(
                                    plan,
                                    invoker,
                                    api,
                                    metadata,
                                    ownership,
                                    applier,
                                    dependents,
                                    optionalKinds,
                                    commonMetadata),
                            new ChangeExecutor(applier, ownership, dependents)),
                    new Pruner(
                            new DeletionPlanner(plan, metadata),
                            metadata.resourceKind(),
                            api,
                            applier,
                            ownership,
                            dependents,
                            optionalKinds,
                            deletions));
        }
    }

    private static Stream<InformerCache<?>> cachesOf(DependentCaches dependents, RelatedObjects related) {
        return Stream.concat(dependents.caches().stream(), related.informerCaches().stream());
    }

    public Stream<InformerCache<?>> caches() {
        return cachesOf(dependents(), related);
    }

    /** @throws Waiting if a watch that keeps failing may hide objects of the method */
    public void requireKnown(Step step, HasMetadata resource) {
        if (step.isInTarget()) {
            String namespace =
                    step.usesAnyNamespace() ? null : metadata().location().namespaceOf(Key.of(resource));
            (step.role() == Role.RELATED
                            ? Stream.of(related.informerCacheOf(step))
                            : step.kinds().stream().map(dependents()::cacheFor))
                    .forEach(cache -> cache.requireKnown(namespace));
        }
    }

    public OwnershipMetadata metadata() {
        return desired.metadata();
    }

    public DependentCaches dependents() {
        return desired.caches();
    }

    public Applier applier() {
        return pruner.applier();
    }

    public OptionalKinds optionalKinds() {
        return pruner.optionalKinds();
    }
}
