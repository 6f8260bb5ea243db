package io.davit.operator.runtime.reconcile;

import io.davit.operator.Waiting;
import io.davit.operator.cache.Key;
import io.davit.operator.plan.Input;
import io.davit.operator.plan.Role;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.api.DeepCopy;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.api.ObservedMeta;
import io.davit.operator.runtime.apply.ApplyResult;
import io.davit.operator.runtime.apply.ComponentSettings;
import io.davit.operator.runtime.apply.InvalidResultException;
import io.davit.operator.runtime.explain.Explanation.Action;
import io.davit.operator.runtime.informer.InformerCache;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Applies the objects that {@code @Desired} methods return in one reconciliation, then prunes those that were not
 * returned.
 */
final class DesiredObjects<P extends HasMetadata> {

    private record Target(Class<?> kind, Key key) {

        static Target of(HasMetadata object) {
            return new Target(object.getClass(), Key.of(object));
        }
    }

    private final OperatorContext<P> operator;
    private final Key resourceKey;
    private final List<Action> actions;
    private final Map<Step, List<HasMetadata>> returnedObjects = new HashMap<>();

    /** The method that returned each object, both by their display names. */
    private final Map<String, String> methodNameByObject = new HashMap<>();

    /** Methods whose result may lack objects only because one of their arguments was unavailable. */
    private final Set<Step> stepsWithMissingArguments = new HashSet<>();

    /** Objects that are desired, but whose kind the cluster does not serve. */
    private final Set<Target> objectsOfMissingKinds = new HashSet<>();

    DesiredObjects(OperatorContext<P> operator, Key resourceKey, List<Action> actions) {
        this.operator = operator;
        this.resourceKey = resourceKey;
        this.actions = actions;
    }

    /** Adopts the resource's orphans and records {@code keep}, whether or not the methods can run. */
    void adoptExisting(P owner, Problems problems) {
        operator.plan().steps(Role.DESIRED).forEach(step -> {
            ComponentSettings settings = ComponentSettings.of(operator.plan(), step);
            for (HasMetadata object : operator.dependentCaches().listDependents(resourceKey, step)) {
                // A kept object loses that protection only when a method without keep returns it.
                if (settings.keep() || !operator.ownershipMetadata().isRetained(object, settings)) {
                    try {
                        adopt(step, settings, object, owner);
                    } catch (KubernetesClientException e) {
                        problems.addException(step.name(), e);
                    }
                }
            }
        });
    }

    /**
     * Calls the method and applies its result.
     *
     * <p>A method that takes its previous result is called again after that result changes, so that it can, for
     * example, schedule the renewal of what it has just created.
     *
     * @param argumentsResolved false if an argument is empty because its method failed or has not finished, in which case this
     *     method's objects are not pruned
     */
    List<HasMetadata> apply(Step step, P owner, Object[] arguments, boolean argumentsResolved) throws Exception {
        if (!argumentsResolved) {
            stepsWithMissingArguments.add(step);
        }
        int actionCountBefore = actions.size();
        List<HasMetadata> created = applyOnce(step, owner, arguments);
        if (step.hasPreviousResultParameter() && actions.size() > actionCountBefore) {
            created = applyOnce(step, owner, withPreviousResult(step, arguments, created));
        }
        returnedObjects.put(step, created);
        return created;
    }

    private List<HasMetadata> applyOnce(Step step, P owner, Object[] resolvedArguments) throws Exception {
        ComponentSettings settings = ComponentSettings.of(operator.plan(), step);
        Object[] arguments = resolvedArguments;
        Map<Target, HasMetadata> desired = invokeStep(step, settings, owner, arguments);
        if (adoptAll(step, settings, desired, owner) && step.hasPreviousResultParameter()) {
            // The method ran without seeing an orphaned object, such as a Secret whose password it would have kept.
            arguments = withPreviousResult(
                    step, resolvedArguments, operator.dependentCaches().listDependents(resourceKey, step));
            desired = invokeStep(step, settings, owner, arguments);
            adoptAll(step, settings, desired, owner);
        }
        Set<HasMetadata> previous = hashCachedArguments(step, arguments).keySet();
        List<HasMetadata> previousResult = step.hasPreviousResultParameter() ? List.copyOf(previous) : null;
        List<HasMetadata> result = new ArrayList<>();
        Waiting blocked = null;
        for (Map.Entry<Target, HasMetadata> each : desired.entrySet()) {
            HasMetadata object = each.getValue();
            if (operator.optionalKinds().isMissing(object)) {
                objectsOfMissingKinds.add(each.getKey());
                blocked = blocked == null && step.desiredAnnotation().awaited()
                        ? missingKindException(Kind.of(object))
                        : blocked;
                continue;
            }
            try {
                result.add(
                        previous.contains(object)
                                ? object
                                : applyObject(
                                        step, settings, object, each.getKey().key(), owner, previousResult));
            } catch (Waiting e) {
                // A name conflict does not block the other objects in the list.
                blocked = blocked == null ? e : blocked;
            }
        }
        if (blocked != null) {
            throw blocked;
        }
        return result;
    }

    private static Waiting missingKindException(Kind<?> kind) {
        return new Waiting(
                "MissingKind",
                "the cluster does not serve %s of %s; install its CRD".formatted(kind.plural(), kind.apiVersion()));
    }

    private Object[] withPreviousResult(Step step, Object[] arguments, List<? extends HasMetadata> previous) {
        return ArgumentResolver.withPreviousResult(
                step,
                arguments,
                previous.stream()
                        .<HasMetadata>map(object -> DeepCopy.copy(operator.api(), object))
                        .toList());
    }

    /** Calls the method and returns its objects by their keys. */
    private Map<Target, HasMetadata> invokeStep(Step step, ComponentSettings settings, P owner, Object[] arguments)
            throws Exception {
        String method = operator.invoker().qualifiedName(step);
        IdentityHashMap<HasMetadata, Integer> cachedHashes = hashCachedArguments(step, arguments);
        Object result = operator.invoker().call(step, arguments);
        if (result == null) {
            throw nullResultException(method);
        }
        cachedHashes.forEach((object, hash) -> requireUnmodified(object, hash, method));
        Map<Target, HasMetadata> desired = new LinkedHashMap<>();
        for (Object each : asList(result)) {
            if (!(each instanceof HasMetadata returnedObject)) {
                throw nullResultException(method);
            }
            if (!cachedHashes.containsKey(returnedObject) && returnedObject.getMetadata() instanceof ObservedMeta) {
                throw new InvalidResultException(
                        "%s returned %s, which the operator does not manage; return a new object"
                                .formatted(method, Kind.describe(returnedObject)));
            }
            HasMetadata object = cachedHashes.containsKey(returnedObject)
                    ? returnedObject
                    : ReturnedObjects.prepareForApply(operator, step, returnedObject, arguments);
            Key key = settings.resolveKey(
                    object,
                    owner,
                    it -> findAdoptable(object, it, settings, owner).isPresent());
            if (desired.put(new Target(object.getClass(), key), object) != null) {
                throw new InvalidResultException(
                        "%s returned two objects named %s; give them names".formatted(method, key));
            }
            Kind<?> kind = Kind.of(object);
            String other = methodNameByObject.putIfAbsent(kind.apiVersion() + " " + kind.name() + " " + key, method);
            if (other != null && !other.equals(method)) {
                throw new InvalidResultException("%s and %s both return %s; give them different names"
                        .formatted(other, method, kind.describe(key.namespace(), key.name())));
            }
        }
        return desired;
    }

    private Optional<? extends HasMetadata> findAdoptable(
            HasMetadata desired, Key key, ComponentSettings settings, P owner) {
        return operator.dependentCaches()
                .cacheFor(desired.getClass())
                .get(key)
                .filter(live -> operator.ownershipMetadata().canAdopt(live, owner, settings));
    }

    /** Adopts the existing objects with these keys, and returns whether any was changed. */
    private boolean adoptAll(Step step, ComponentSettings settings, Map<Target, HasMetadata> desired, P owner) {
        int actionCountBefore = actions.size();
        desired.forEach((target, object) -> findAdoptable(object, target.key(), settings, owner)
                .ifPresent(live -> adopt(step, settings, live, owner)));
        return actions.size() > actionCountBefore;
    }

    private <T extends HasMetadata> void adopt(Step step, ComponentSettings settings, T object, P owner) {
        if (operator.ownership()
                .adopt(
                        object,
                        owner,
                        settings,
                        operator.dependentCaches().cacheFor(Kind.of(object).type()))) {
            actions.add(new Action(step.name(), "adopted", Kind.describe(object), List.of()));
        }
    }

    @SuppressWarnings("unchecked")
    private <T extends HasMetadata> T applyObject(
            Step step,
            ComponentSettings settings,
            T object,
            Key key,
            P owner,
            @Nullable List<HasMetadata> previousResult) {
        String method = operator.invoker().qualifiedName(step);
        InformerCache<T> informerCache =
                operator.dependentCaches().cacheFor(Kind.of(object).type());
        List<HasMetadata> ofKind = previousResult == null
                ? null
                : previousResult.stream().filter(object.getClass()::isInstance).toList();
        ApplyResult<T> applied =
                operator.applier().apply(object, key, owner, settings, (List<T>) ofKind, method, informerCache);
        if (applied.outcome() != ApplyResult.Outcome.UNCHANGED) {
            String verb = applied.outcome() == ApplyResult.Outcome.CREATED ? "created" : "changed";
            actions.add(new Action(step.name(), verb, Kind.describe(applied.object()), applied.changedFields()));
        }
        return applied.object();
    }

    /**
     * Deletes, in reverse order, the objects that successful methods no longer return and those left by earlier
     * releases.
     */
    void prune(P owner, Problems problems) {
        List<Step> steps = operator.plan().steps(Role.DESIRED).toList().reversed();
        List<Map.Entry<String, HasMetadata>> undesired = new ArrayList<>();
        for (Step step : steps) {
            List<HasMetadata> desired = returnedObjects.get(step);
            if (desired != null && !stepsWithMissingArguments.contains(step)) {
                Set<Target> names = new HashSet<>(objectsOfMissingKinds);
                desired.forEach(object -> names.add(Target.of(object)));
                operator.dependentCaches().listDependents(resourceKey, step).stream()
                        .filter(object -> !names.contains(Target.of(object)))
                        .forEach(object -> undesired.add(Map.entry(step.name(), object)));
            }
        }
        // A method that has not returned may still want the name of an object whose part was renamed.
        operator.dependentCaches()
                .listAllDependents(resourceKey)
                .filter(object -> operator.findComponentSettings(object) == null
                        && steps.stream()
                                .filter(step -> OperatorContext.returnsKindOf(step, object))
                                .allMatch(step ->
                                        returnedObjects.containsKey(step) && !stepsWithMissingArguments.contains(step)))
                .forEach(object -> undesired.add(Map.entry("retired", object)));
        undesired.removeIf(each -> !operator.isDeletable(each.getValue(), owner));
        if (!undesired.isEmpty()) {
            operator.ownership().requireOwnerUnchanged(owner);
            undesired.forEach(each -> delete(each.getKey(), each.getValue(), problems));
        }
    }

    private void delete(String method, HasMetadata object, Problems problems) {
        try {
            operator.applier().delete(object, operator.dependentCaches().cacheFor(object.getClass()));
            actions.add(new Action(method, "deleted", Kind.describe(object), List.of()));
        } catch (KubernetesClientException e) {
            problems.addException(method, e);
        }
    }

    /** Returns the cached objects among the arguments, with hashes to detect whether the method modifies them. */
    private static IdentityHashMap<HasMetadata, Integer> hashCachedArguments(Step step, Object[] arguments) {
        IdentityHashMap<HasMetadata, Integer> cachedHashes = new IdentityHashMap<>();
        for (int i = 0; i < arguments.length; i++) {
            if (step.inputs().get(i) instanceof Input.Previous) {
                for (Object each : asList(arguments[i])) {
                    cachedHashes.put((HasMetadata) each, each.hashCode());
                }
            }
        }
        return cachedHashes;
    }

    /**
     * Rejects a previous result that the method modified and returned, because it would not be applied and the change
     * would be lost.
     */
    private static void requireUnmodified(HasMetadata object, int hash, String method) {
        if (object.hashCode() != hash) {
            throw new InvalidResultException("%s changed %s, which is a shared cached object; modify a copy: %s.edit()"
                    .formatted(
                            method,
                            Kind.describe(object),
                            Kind.of(object).name().toLowerCase(Locale.ROOT)));
        }
    }

    static List<?> asList(Object returned) {
        return switch (returned) {
            case List<?> list -> list;
            case Optional<?> optional -> optional.stream().toList();
            default -> List.of(returned);
        };
    }

    static InvalidResultException nullResultException(String method) {
        return new InvalidResultException(method + " returned null; return an Optional");
    }
}
