package io.davit.operator.runtime.reconcile.rollout;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.operator.Waiting;
import io.davit.operator.cache.Key;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Role;
import io.davit.operator.plan.Shape.Cardinality;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.apply.ComponentSettings;
import io.davit.operator.runtime.apply.DesiredObject;
import io.davit.operator.runtime.informer.InformerCache;
import io.davit.operator.runtime.reconcile.dependent.ObjectUsage;
import io.davit.operator.runtime.reconcile.disruption.Roster;
import io.davit.operator.runtime.reconcile.rollout.RolloutState.Applied;
import io.davit.operator.runtime.reconcile.rollout.RolloutState.Need;
import io.davit.operator.runtime.reconcile.rollout.RolloutTransitions.Returned;
import io.davit.operator.runtime.reconcile.step.Arguments;
import io.davit.operator.runtime.reconcile.step.Permit;
import io.davit.operator.runtime.reconcile.step.StepResult;
import io.davit.operator.runtime.status.Problem;
import io.davit.operator.runtime.status.Problem.Severity;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Keeps the objects of a waiting resource as they are, apart from their {@link LiveFields} and what {@link HeldChanges} admits. */
final class Hold {

    /** Creating one of these changes nothing for the pods that do not name it. */
    private static final Set<Class<?>> INERT_KINDS =
            Set.of(ConfigMap.class, Secret.class, ServiceAccount.class, Service.class);

    /** It is never reported, because the resource works as it is. */
    private static final Problem NOT_CREATED =
            new Problem(null, Severity.WAITING, RolloutMessages.PENDING_REASON, "waits for its turn in the rollout");

    private final Rollouts rollouts;
    private final OperatorPlan plan;
    private final HasMetadata owner;
    private final ObjectDigests written;
    private final HeldChanges changes;
    private final Applied applied;
    private final Map<String, HasMetadata> liveByName = new HashMap<>();
    private final Set<String> usedByPods = new HashSet<>();
    private final Set<String> prunable = new HashSet<>();
    private final Map<String, Integer> newReplicas = new HashMap<>();
    private final Set<Step> heldMethods = new HashSet<>();
    private boolean blocksMethods;

    /** @param unchanged the digests of the objects that a forecast has found as desired, which complete a missing record */
    Hold(
            Rollouts rollouts,
            HasMetadata owner,
            Applied recorded,
            Map<String, String> unchanged,
            ObjectDigests written,
            HeldChanges changes) {
        this.rollouts = rollouts;
        this.plan = rollouts.plan();
        this.owner = owner;
        this.written = written;
        this.changes = changes;
        Map<String, String> digests = new HashMap<>(recorded.objects());
        rollouts.parts().dependents().listAllDependents(Key.of(owner)).forEach(object -> {
            String name = ObjectDigests.nameOf(object);
            liveByName.put(name, object);
            digests.putIfAbsent(name, unchanged.getOrDefault(name, ""));
            ObjectUsage.usedBy(object).forEach(used -> usedByPods.add(ObjectDigests.nameOf(used.type(), used.key())));
        });
        this.applied = new Applied(recorded.inputs(), digests, recorded.replicas(), recorded.revision());
    }

    /**
     * Returns a method's result with the live objects in place of those that are held.
     *
     * @throws Waiting if the resource cannot work without a held change
     */
    List<DesiredObject<?>> admit(Arguments arguments, List<DesiredObject<?>> result) {
        Step step = arguments.step();
        boolean certain = arguments.permit().allows(Permit.DELETE);

        Map<String, HasMetadata> undesired = new LinkedHashMap<>();
        liveObjectsOf(step).forEach(live -> undesired.put(ObjectDigests.nameOf(live), live));
        boolean hasHeldWorkloads =
                step.returnsWorkload() && undesired.keySet().stream().anyMatch(changes::isHeld);
        List<DesiredObject<?>> admitted = new ArrayList<>();
        for (DesiredObject<?> desired : result) {
            undesired.remove(ObjectDigests.nameOf(desired));
            admit(step, desired, certain, hasHeldWorkloads).ifPresent(admitted::add);
        }
        // An object that a new one replaces stands in for it, and a member that is left out would be removed.
        boolean needsStandIns = admitted.size() < result.size() || plan.isGuarded(step);
        undesired.forEach((name, live) -> {
            if (applied.objects().containsKey(name) && changes.admit(step, name, certain ? "undesired" : null, false)) {
                prunable.add(name);
            } else if (needsStandIns) {
                admitted.add(keep(step, live));
            }
        });
        if (certain || !heldMethods.contains(step)) {
            changes.onCompared(step);
        }
        if (changes.need() == Need.REPAIR_OR_FAILOVER && heldMethods.contains(step)) {
            throw new Waiting(RolloutMessages.PENDING_REASON, "waits for the pending update");
        }
        return admitted;
    }

    private Optional<DesiredObject<?>> admit(
            Step step, DesiredObject<?> desired, boolean certain, boolean hasHeldWorkloads) {
        String name = ObjectDigests.nameOf(desired);
        HasMetadata live = liveByName.get(name);
        boolean recorded = applied.objects().containsKey(name);
        boolean unchanged = desired.isPreviousResult()
                || written.compute(desired).equals(applied.objects().get(name));
        if (unchanged && certain) {
            changes.onUnchanged(name);
        }
        if (!unchanged && !recorded && live != null) {
            return Optional.of(keep(step, live));
        }
        boolean inert = !recorded && INERT_KINDS.contains(desired.object().getClass()) && !usedByPods.contains(name);
        if (unchanged
                || inert
                || changes.admit(
                        step, name, certain ? digestOf(step, desired, live) : null, !recorded && hasHeldWorkloads)) {
            written.add(desired);
            return Optional.of(desired);
        }
        heldMethods.add(step);
        if (live == null && recorded && changes.isHeld(name)) {
            changes.require(Need.REPAIR_OR_FAILOVER);
        }
        if (live != null
                && !isScalable(step)
                && (Roster.Request.RESTART.names(live, owner) || Roster.Request.REPLACE.names(live, owner))) {
            changes.require(Need.POSSIBLE_FAILOVER);
        }
        return Optional.ofNullable(live).map(it -> keep(step, updateLiveFields(step, desired.object(), it)));
    }

    /** Leaves out the fields that can change by themselves. The size is one of them, unless a held change has set it. */
    private String digestOf(Step step, DesiredObject<?> desired, @Nullable HasMetadata live) {
        if (desired.object() instanceof Secret && (live == null || step.hasPreviousResultParameter())) {
            return "generated";
        }
        String name = ObjectDigests.nameOf(desired);
        ObjectNode content = written.contentOf(desired);
        usableSelector(step, desired.object(), live)
                .keySet()
                .forEach(key -> content.withObject("/spec/selector").remove(key));
        if (live == null
                || !isScalable(step)
                || !(LiveFields.replicasOf(desired.object()) instanceof Integer replicas)) {
            return ObjectDigests.of(content);
        }
        content.withObjectProperty("spec").remove("replicas");
        String digest = ObjectDigests.of(content);
        if (changes.isHeldAs(step, name, digest)
                || replicas.equals(applied.replicas().getOrDefault(name, LiveFields.replicasOf(live)))) {
            newReplicas.put(name, replicas);
            return digest;
        }
        return digest + "/" + replicas;
    }

    /** A workload that is a member itself would be scaled down without its guard. */
    private boolean isScalable(Step step) {
        return !plan.isGuarded(step) || plan.guardsPodsOf(step);
    }

    private Map<String, String> usableSelector(Step step, HasMetadata desired, @Nullable HasMetadata live) {
        return desired instanceof Service wanted && live instanceof Service existing && plan.actsOnObservation(step)
                ? LiveFields.usableSelector(rollouts.parts().api(), wanted, existing, liveByName.values())
                : Map.of();
    }

    private HasMetadata updateLiveFields(Step step, HasMetadata desired, HasMetadata live) {
        ObjectNode patch = JsonNodeFactory.instance.objectNode();
        usableSelector(step, desired, live).forEach((key, value) -> {
            if (!value.equals(((Service) live).getSpec().getSelector().get(key))) {
                patch.withObject("/spec/selector").put(key, value);
            }
        });
        if (isScalable(step)
                && applied.replicas().get(ObjectDigests.nameOf(live)) instanceof Integer replicas
                && !replicas.equals(LiveFields.replicasOf(live))) {
            if (plan.guardsPodsOf(step)) {
                return ((StatefulSet) live)
                        .edit()
                        .editSpec()
                        .withReplicas(replicas)
                        .endSpec()
                        .build(); // for the procedure
            }
            patch.withObjectProperty("spec").put("replicas", replicas);
        }
        HasMetadata updated = patch.isEmpty() ? live : rollouts.patch(live, patch, cacheOf(live));
        liveByName.put(ObjectDigests.nameOf(live), updated);
        return updated;
    }

    /** A held member could not be created again as it is, unless a StatefulSet does that. */
    Permit permitOf(Step step) {
        return heldMethods.contains(step) && !plan.guardsPodsOf(step) ? Permit.UPDATE : Permit.DELETE;
    }

    boolean retains(HasMetadata object) {
        String name = ObjectDigests.nameOf(object);
        return !prunable.contains(name) || usedByPods.contains(name);
    }

    /** See {@link RolloutPass#qualify}. */
    StepResult qualify(Step step, StepResult result) {
        if (result instanceof StepResult.Objects objects && heldMethods.contains(step)) {
            if (objects.objects().isEmpty() && step.resultShape().cardinality() == Cardinality.ONE) {
                return new StepResult.Unavailable(NOT_CREATED);
            }
            return changes.holdsEdit(applied.inputs()) || hasUnfinishedEdit()
                    ? new StepResult.Objects(objects.objects(), objects.permit(), RolloutMessages.editWaits(owner))
                    : result;
        }
        List<? extends HasMetadata> live =
                step.role() == Role.DESIRED && needsNewObject(result) && !plan.actsOnObservation(step)
                        ? liveObjectsOf(step)
                        : List.of();
        blocksMethods |= needsNewObject(result);
        return live.isEmpty() ? result : new StepResult.Objects(live, Permit.UPDATE);
    }

    /** An edit that was rejected or interrupted has no revision, and its remaining changes are among the held ones. */
    boolean hasUnfinishedEdit() {
        return applied.revision().isEmpty() && !applied.inputs().release().isEmpty();
    }

    static boolean needsNewObject(@Nullable StepResult result) {
        return result instanceof StepResult.Unknown unknown && unknown.cause().equals(NOT_CREATED);
    }

    /** @param exhaustive whether all methods have returned */
    Returned conclude(Set<String> causes, Inputs inputs, boolean exhaustive) {
        if (blocksMethods
                && applied.objects().keySet().stream()
                        .anyMatch(name -> !liveByName.containsKey(name) && !written.contains(name))) {
            changes.require(Need.REPAIR_OR_FAILOVER);
        }
        Applied next = written.recordIn(applied, false);
        Map<String, Integer> replicas = new HashMap<>(next.replicas());
        if (!changes.isTouched()) {
            replicas.putAll(newReplicas);
        }
        boolean edit = changes.holdsEdit(applied.inputs()) || (blocksMethods && inputs.isEditOf(applied.inputs()));
        Inputs delivered = exhaustive && !edit && !changes.hasNewInputs()
                ? applied.inputs().withSpecOf(inputs)
                : applied.inputs();
        return new Returned(
                new Applied(delivered.completedWith(inputs.related()), next.objects(), replicas, next.revision()),
                changes.conclude(causes, edit, exhaustive),
                true);
    }

    private List<? extends HasMetadata> liveObjectsOf(Step step) {
        return rollouts.parts().dependents().listDependents(owner, step);
    }

    private InformerCache<HasMetadata> cacheOf(HasMetadata live) {
        return rollouts.parts().dependents().cacheFor(Kind.of(live).type());
    }

    private DesiredObject<?> keep(Step step, HasMetadata live) {
        heldMethods.add(step);
        return new DesiredObject<>(
                live, Key.of(live), owner, ComponentSettings.of(plan, step), List.of(live), step.name(), cacheOf(live));
    }
}
