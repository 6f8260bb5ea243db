package io.davit.operator.runtime.reconcile.rollout;

import io.davit.operator.cache.Key;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Role;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.apply.ComponentSettings;
import io.davit.operator.runtime.apply.DesiredObject;
import io.davit.operator.runtime.reconcile.dependent.DependentCaches;
import io.davit.operator.runtime.reconcile.dependent.ObjectUsage;
import io.davit.operator.runtime.reconcile.step.Permit;
import io.davit.operator.runtime.reconcile.step.StepResult;
import io.davit.operator.runtime.status.Problem;
import io.davit.operator.runtime.status.Problem.Severity;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Keeps a resource as it is while its update waits. To the rest of the reconciliation, its methods seem to have returned
 * the live objects.
 */
final class Hold {

    /** Creating one of these changes nothing for the pods that do not name it. */
    private static final Set<Class<?>> INERT_KINDS =
            Set.of(ConfigMap.class, Secret.class, ServiceAccount.class, Service.class);

    /** It is never reported, because the resource works as it is. */
    private static final Problem PENDING =
            new Problem(null, Severity.WAITING, "UpdatePending", "waits for its turn in the rollout");

    private final OperatorPlan plan;
    private final DependentCaches dependents;
    private final HasMetadata owner;
    private final Map<String, HasMetadata> liveByName = new HashMap<>();
    private final Set<String> usedByPods = new HashSet<>();
    private final Set<Step> withoutNewObjects = new HashSet<>();
    private boolean blocksMethods;

    Hold(OperatorPlan plan, DependentCaches dependents, HasMetadata owner) {
        this.plan = plan;
        this.dependents = dependents;
        this.owner = owner;
        dependents.listAllDependents(Key.of(owner)).forEach(object -> {
            liveByName.put(ObjectDigests.nameOf(object), object);
            ObjectUsage.usedBy(object).forEach(used -> usedByPods.add(ObjectDigests.nameOf(used.type(), used.key())));
        });
    }

    Set<String> liveNames() {
        return liveByName.keySet();
    }

    /** Returns whether a method could not be called, because it takes an object that is not created yet. */
    boolean blocksMethods() {
        return blocksMethods;
    }

    boolean isMissing(DesiredObject<?> desired) {
        return !liveByName.containsKey(ObjectDigests.nameOf(desired));
    }

    /** Returns whether the object is a workload, or something that the pods of one use. */
    boolean affectsPods(DesiredObject<?> desired) {
        return Step.isWorkload(desired.object().getClass()) || usedByPods.contains(ObjectDigests.nameOf(desired));
    }

    static boolean isInert(DesiredObject<?> desired) {
        return INERT_KINDS.contains(desired.object().getClass());
    }

    /** Returns a method's result with the live objects in place of those that are held back. */
    List<DesiredObject<?>> apply(Step step, List<DesiredObject<?>> result, Predicate<DesiredObject<?>> isHeld) {
        Map<String, DesiredObject<?>> kept = new LinkedHashMap<>();
        for (DesiredObject<?> desired : result) {
            String name = ObjectDigests.nameOf(desired);
            if (!isHeld.test(desired)) {
                kept.put(name, desired);
            } else if (liveByName.get(name) instanceof HasMetadata live) {
                kept.put(name, asPreviousResult(step, live));
            } else {
                withoutNewObjects.add(step);
            }
        }
        // An object that a new one replaces stands in for it, and a member that is left out would be removed.
        if (withoutNewObjects.contains(step) || plan.isGuarded(step)) {
            dependents
                    .listDependents(owner, step)
                    .forEach(live -> kept.putIfAbsent(ObjectDigests.nameOf(live), asPreviousResult(step, live)));
        }
        return List.copyOf(kept.values());
    }

    /** Makes the methods that take an object which is not created yet keep their live objects, without a problem. */
    StepResult adjust(Step step, StepResult result) {
        if (result instanceof StepResult.Objects objects && withoutNewObjects.contains(step)) {
            return objects.objects().isEmpty()
                    ? new StepResult.Unavailable(PENDING)
                    : new StepResult.Objects(objects.objects(), Permit.UPDATE, objects.procedure());
        }
        if (!(result instanceof StepResult.Unknown unknown
                && unknown.cause().equals(PENDING)
                && step.role() == Role.DESIRED)) {
            return result;
        }
        blocksMethods = true;
        List<? extends HasMetadata> live = dependents.listDependents(owner, step);
        return live.isEmpty() ? result : new StepResult.Objects(live, Permit.UPDATE);
    }

    private DesiredObject<?> asPreviousResult(Step step, HasMetadata live) {
        return new DesiredObject<>(
                live,
                Key.of(live),
                owner,
                ComponentSettings.of(plan, step),
                List.of(live),
                step.name(),
                dependents.cacheFor(Kind.of(live).type()));
    }
}
