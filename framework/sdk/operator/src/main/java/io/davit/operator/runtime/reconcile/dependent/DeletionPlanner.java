package io.davit.operator.runtime.reconcile.dependent;

import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Role;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.apply.ComponentSettings;
import io.davit.operator.runtime.apply.ObjectData;
import io.davit.operator.runtime.apply.OwnershipMetadata;
import io.davit.operator.runtime.reconcile.step.Permit;
import io.davit.operator.runtime.reconcile.step.StepResult;
import io.davit.operator.runtime.reconcile.step.StepScope;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Decides which dependents to delete. Each needs proof that it belongs to the resource, and that it is unwanted. */
public record DeletionPlanner(OperatorPlan plan, OwnershipMetadata metadata) {

    /** Plans the pruning that ends a reconciliation, in reverse dependency order. */
    public List<Deletion> prune(HasMetadata owner, StepScope scope, List<? extends HasMetadata> dependents) {
        List<Deletion> deletions = new ArrayList<>();
        for (Step step : plan.steps().reversed()) {
            if (isDesiredHere(step)
                    && scope.resultOf(step.name()) instanceof StepResult.Objects result
                    && result.permit().allows(Permit.DELETE)) {
                deletions.addAll(noLongerReturned(owner, step, result, dependents));
            }
        }
        deletions.addAll(leftByEarlierReleases(scope, dependents));
        deletions.removeIf(deletion -> !isDeletable(deletion.object(), owner));
        return deletions;
    }

    /**
     * Returns the deletions that need not wait. A PVC outlives every pod that may mount it. Any other object waits only
     * for a consumer that is not up to date, because its method waits or has a guard.
     */
    public List<Deletion> withoutUsedObjects(
            List<Deletion> deletions, StepScope scope, List<? extends HasMetadata> dependents) {
        Set<ObjectId> used = new HashSet<>();
        Set<Class<?>> possiblyUsed = new HashSet<>();
        for (HasMetadata consumer : dependents) {
            Optional<Step> step = findStep(consumer);
            boolean guarded = step.filter(plan::isGuarded).isPresent();
            boolean waiting = guarded
                    || step.filter(it -> !scope.permitOf(it).allows(Permit.DELETE))
                            .isPresent();
            ObjectUsage.usedBy(consumer).stream()
                    .filter(id -> waiting || id.type() == PersistentVolumeClaim.class)
                    .forEach(used::add);
            if (ObjectUsage.hasOutdatedPods(consumer)) {
                possiblyUsed.add(PersistentVolumeClaim.class);
                possiblyUsed.addAll(guarded ? List.of(ConfigMap.class, Secret.class, ServiceAccount.class) : List.of());
            }
        }
        return deletions.stream()
                .filter(each -> !used.contains(ObjectId.of(each.object()))
                        && !possiblyUsed.contains(each.object().getClass()))
                .toList();
    }

    /** A method that takes its previous result has decided nothing about an object that it has not received. */
    private List<Deletion> noLongerReturned(
            HasMetadata owner, Step step, StepResult.Objects result, List<? extends HasMetadata> dependents) {
        Set<ObjectId> returned = new HashSet<>();
        result.objects().forEach(object -> returned.add(ObjectId.of(object)));
        List<Class<? extends HasMetadata>> kinds = step.kinds();
        return dependents.stream()
                .filter(object -> kinds.contains(object.getClass())
                        && !returned.contains(ObjectId.of(object))
                        && hasComponentOf(step, object))
                .filter(object -> !step.hasPreviousResultParameter() || metadata.isTrusted(object, owner))
                .map(object -> new Deletion(step.name(), object, step.name() + " no longer returns it"))
                .toList();
    }

    private List<Deletion> leftByEarlierReleases(StepScope scope, List<? extends HasMetadata> dependents) {
        return ofUnknownComponents(scope, dependents)
                .filter(object -> !outlivesItsComponent(object))
                .map(object -> new Deletion("retired", object, "only an earlier release of the operator returned it"))
                .toList();
    }

    /** Returns the objects that only another release has returned, and that stay because they cannot be created again. */
    public List<HasMetadata> spared(HasMetadata owner, StepScope scope, List<? extends HasMetadata> dependents) {
        return ofUnknownComponents(scope, dependents)
                .filter(object -> outlivesItsComponent(object) && isDeletable(object, owner))
                .toList();
    }

    /** A rollback or a new name in the code is no request to delete data. Retiring the kind is one. */
    private boolean outlivesItsComponent(HasMetadata object) {
        return (ObjectData.holdsData(object)
                        && !metadata.location().retiredKinds(plan).contains(object.getClass()))
                || ObjectData.isUnfinishedJob(object);
    }

    /** A method that has not returned may still want the name of an object whose component was renamed. */
    private Stream<HasMetadata> ofUnknownComponents(StepScope scope, List<? extends HasMetadata> dependents) {
        return dependents.stream()
                .filter(object -> findStep(object).isEmpty())
                .filter(object -> plan.steps(Role.DESIRED)
                        .filter(step -> returnsKindOf(step, object))
                        .allMatch(step -> scope.permitOf(step).allows(Permit.DELETE)))
                .map(HasMetadata.class::cast);
    }

    /**
     * Plans the deletion of all dependents.
     *
     * @param owner the resource; null if garbage collection deletes what it owns
     */
    public List<Deletion> all(@Nullable HasMetadata owner, List<? extends HasMetadata> dependents) {
        return dependents.stream()
                .filter(object -> isDeletable(object, owner))
                .map(object -> new Deletion("deletion", object, "its resource is being finalized"))
                .toList();
    }

    /** Returns the objects that a teardown has yet to delete, including those that are already terminating. */
    public List<? extends HasMetadata> remainingInTeardown(
            HasMetadata resource, List<? extends HasMetadata> dependents) {
        HasMetadata owner = resource.hasFinalizer("orphan") ? null : resource;
        return dependents.stream()
                .filter(object -> isDisposable(object, owner))
                .filter(object -> !object.isMarkedForDeletion() || metadata.isTrusted(object, resource))
                .toList();
    }

    /** Returns the methods on whose results these objects depend. */
    public Set<String> dependenciesOf(List<? extends HasMetadata> objects) {
        Set<String> required = new HashSet<>();
        objects.forEach(object -> findStep(object).ifPresent(step -> collectDependencies(step, required)));
        return required;
    }

    /** @param required the {@linkplain #dependenciesOf dependencies} of the objects that remain in all clusters */
    public List<? extends HasMetadata> nextInTeardown(List<? extends HasMetadata> remaining, Set<String> required) {
        return remaining.stream()
                .filter(object -> findStep(object)
                        .filter(step -> required.contains(step.name()))
                        .isEmpty())
                .toList();
    }

    private void collectDependencies(Step step, Set<String> found) {
        step.inputStepNames().filter(found::add).forEach(name -> collectDependencies(plan.step(name), found));
    }

    private boolean isDeletable(HasMetadata object, @Nullable HasMetadata owner) {
        return !object.isMarkedForDeletion() && isDisposable(object, owner);
    }

    /** Returns whether the object's metadata proves that the operator created it for this resource without {@code keep}. */
    private boolean isDisposable(HasMetadata object, @Nullable HasMetadata owner) {
        ComponentSettings settings =
                findStep(object).map(step -> ComponentSettings.of(plan, step)).orElse(null);
        return !metadata.isRetained(object, settings)
                && (metadata.isTrackedByAnnotation(object) || (owner != null && metadata.isOwnedBy(object, owner)));
    }

    /** Returns the method that returns such objects; empty if only an earlier release did. */
    public Optional<Step> findStep(HasMetadata object) {
        for (Step step : plan.steps()) {
            if (isDesiredHere(step) && returnsKindOf(step, object) && hasComponentOf(step, object)) {
                return Optional.of(step);
            }
        }
        return Optional.empty();
    }

    private boolean isDesiredHere(Step step) {
        return step.role() == Role.DESIRED && metadata.location().holdsObjectsOf(step);
    }

    private boolean hasComponentOf(Step step, HasMetadata object) {
        return step.desiredAnnotation().value().equals(metadata.componentNameOf(object));
    }

    /** Returns whether a method returns objects of this kind, in any version. */
    private static boolean returnsKindOf(Step step, HasMetadata object) {
        for (Class<? extends HasMetadata> type : step.kinds()) {
            if (type == object.getClass()
                    || (Kind.of(type).plural().equals(Kind.of(object).plural())
                            && Objects.equals(HasMetadata.getGroup(type), HasMetadata.getGroup(object.getClass())))) {
                return true;
            }
        }
        return false;
    }
}
