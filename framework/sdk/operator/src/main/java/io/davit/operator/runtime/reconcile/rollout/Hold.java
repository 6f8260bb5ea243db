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
import io.davit.operator.runtime.apply.ReplicaHandover;
import io.davit.operator.runtime.informer.InformerCache;
import io.davit.operator.runtime.reconcile.dependent.ObjectUsage;
import io.davit.operator.runtime.reconcile.disruption.RosterAnnotation;
import io.davit.operator.runtime.reconcile.rollout.Fingerprint.Hash;
import io.davit.operator.runtime.reconcile.rollout.Fingerprint.Marker;
import io.davit.operator.runtime.reconcile.rollout.RolloutState.Applied;
import io.davit.operator.runtime.reconcile.rollout.RolloutState.Edit;
import io.davit.operator.runtime.reconcile.rollout.RolloutState.Need;
import io.davit.operator.runtime.reconcile.rollout.RolloutState.Progress;
import io.davit.operator.runtime.reconcile.rollout.RolloutState.Unfinished;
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
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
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
    private final Predicate<Step> isExplained;
    private final Map<String, HasMetadata> liveByName = new HashMap<>();
    private final Set<String> usedByPods = new HashSet<>();
    private final Set<String> prunable = new HashSet<>();
    private final Map<String, Integer> newReplicas = new HashMap<>();
    private final Set<Step> heldMethods = new HashSet<>();
    private boolean blocksMethods;
    private boolean interruptsUpdate;

    /** @param unchanged the digests of the objects that a forecast has found as desired, which complete a missing record */
    Hold(
            Rollouts rollouts,
            HasMetadata owner,
            Applied recorded,
            Map<String, Fingerprint> unchanged,
            ObjectDigests written,
            HeldChanges changes,
            Predicate<Step> isExplained) {
        this.isExplained = isExplained;
        this.rollouts = rollouts;
        this.plan = rollouts.plan();
        this.owner = owner;
        this.written = written;
        this.changes = changes;
        Map<String, Fingerprint> digests = new HashMap<>(recorded.objects());
        rollouts.dependents().listAllDependents(Key.of(owner)).forEach(object -> {
            String name = ObjectDigests.nameOf(object);
            liveByName.put(name, object);
            digests.putIfAbsent(name, unchanged.getOrDefault(name, Marker.UNKNOWN));
            ObjectUsage.usedBy(object).forEach(used -> usedByPods.add(ObjectDigests.nameOf(used.type(), used.key())));
        });
        this.applied = new Applied(recorded.inputs(), digests, recorded.replicas(), recorded.progress());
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
        // A new workload beside held ones would have their new template.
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
            boolean needsTurn = Forecaster.runsServers(live) && !isExplained.test(step);
            if (applied.objects().containsKey(name)
                    && changes.admit(step, name, certain ? Marker.UNDESIRED : null, needsTurn)) {
                prunable.add(name);
            } else if (needsStandIns) {
                admitted.add(keep(step, live));
            }
        });
        // A guess shows what the release does to a method only if it keeps all of the method's objects.
        if (certain || (!heldMethods.contains(step) && undesired.isEmpty())) {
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
        boolean passes = unchanged || inert;
        boolean needsTurn = recorded ? !passes && restartsUnexplained(step, desired) : hasHeldWorkloads;
        if (passes || changes.admit(step, name, certain ? digestOf(step, desired, live) : null, needsTurn)) {
            written.add(desired);
            return Optional.of(desired);
        }
        heldMethods.add(step);
        if (live == null && recorded && changes.isHeld(name)) {
            changes.require(Need.REPAIR_OR_FAILOVER);
        }
        if (live != null
                && !isScalable(step)
                && RosterAnnotation.isDisruptionRequested(rollouts.plan().name(), owner, live)) {
            changes.require(Need.POSSIBLE_FAILOVER);
        }
        return Optional.ofNullable(live).map(it -> keep(step, updateLiveFields(step, desired.object(), it)));
    }

    private boolean restartsUnexplained(Step step, DesiredObject<?> desired) {
        return step.canDisrupt()
                && !changes.isHeld(ObjectDigests.nameOf(desired))
                && !isExplained.test(step)
                && Forecaster.mayRestart(step, rollouts.forecaster().dryRun(step, desired));
    }

    /** Leaves out the fields that can change by themselves. The size is one of them, unless a held change has set it. */
    private Fingerprint digestOf(Step step, DesiredObject<?> desired, @Nullable HasMetadata live) {
        if (desired.object() instanceof Secret && (live == null || step.hasPreviousResultParameter())) {
            return Marker.GENERATED;
        }
        String name = ObjectDigests.nameOf(desired);
        ObjectNode content = written.contentOf(desired);
        usableSelector(step, desired.object(), live)
                .keySet()
                .forEach(key -> content.withObject("/spec/selector").remove(key));
        if (live == null || !isScalable(step) || !(sizeOf(desired.object(), live) instanceof Integer replicas)) {
            return new Hash(ObjectDigests.of(content));
        }
        content.withObjectProperty("spec").remove("replicas");
        Hash digest = new Hash(ObjectDigests.of(content));
        if (changes.isHeldAs(step, name, digest)
                || replicas.equals(applied.replicas().getOrDefault(name, LiveFields.replicasOf(live)))) {
            newReplicas.put(name, replicas);
            return digest;
        }
        return new Hash(digest.text() + "/" + replicas);
    }

    /** See {@link ReplicaHandover}. */
    private @Nullable Integer sizeOf(HasMetadata desired, HasMetadata live) {
        Integer replicas = LiveFields.replicasOf(desired);
        return replicas == null && ReplicaHandover.isStoppedBy(rollouts.api(), plan.name(), live)
                ? Integer.valueOf(1)
                : replicas;
    }

    /** A workload that is a member itself would be scaled down without its guard. */
    private boolean isScalable(Step step) {
        return !plan.isGuarded(step) || plan.guardsPodsOf(step);
    }

    private Map<String, String> usableSelector(Step step, HasMetadata desired, @Nullable HasMetadata live) {
        return desired instanceof Service wanted && live instanceof Service existing && plan.actsOnObservation(step)
                ? LiveFields.usableSelector(rollouts.api(), wanted, existing, liveByName.values(), !lacksWorkload())
                : Map.of();
    }

    /** The pods of a missing workload may still run, with labels that are unknown. */
    private boolean lacksWorkload() {
        return applied.objects().keySet().stream()
                .filter(name -> !liveByName.containsKey(name))
                .anyMatch(name -> plan.steps(Role.DESIRED)
                        .filter(step -> changes.mayHold(step, name))
                        .flatMap(step -> step.kinds().stream())
                        .anyMatch(kind -> Forecaster.isServerKind(kind) && ObjectDigests.isOfKind(name, kind)));
    }

    private HasMetadata updateLiveFields(Step step, HasMetadata desired, HasMetadata live) {
        ObjectNode patch = JsonNodeFactory.instance.objectNode();
        usableSelector(step, desired, live).forEach((key, value) -> {
            if (!value.equals(((Service) live).getSpec().getSelector().get(key))) {
                patch.withObject("/spec/selector").put(key, value);
            }
        });
        // The record only shows that the size needs no turn. The spec may have changed since.
        if (isScalable(step)
                && sizeOf(desired, live) instanceof Integer replicas
                && replicas.equals(applied.replicas().get(ObjectDigests.nameOf(live)))
                && !replicas.equals(LiveFields.replicasOf(live))) {
            if (plan.guardsPodsOf(step)) {
                StatefulSetBuilder forProcedure = ((StatefulSet) live).edit();
                return forProcedure.editSpec().withReplicas(replicas).endSpec().build();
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

    /** See {@link PacedPass#qualify}. */
    StepResult qualify(Step step, StepResult result) {
        if (result instanceof StepResult.Objects objects && heldMethods.contains(step)) {
            boolean interrupted = changes.holdsEdit(applied.inputs()) || applied.isUnfinished(step);
            interruptsUpdate |= interrupted;
            if (objects.objects().isEmpty() && step.resultShape().cardinality() == Cardinality.ONE) {
                return new StepResult.Unavailable(NOT_CREATED);
            }
            return interrupted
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

    /** Returns whether objects count as not ready, because a change that they have not fully received is held. */
    boolean interruptsUpdate() {
        return interruptsUpdate;
    }

    boolean revealsRelease() {
        return changes.revealsRelease();
    }

    static boolean needsNewObject(@Nullable StepResult result) {
        return result instanceof StepResult.Unknown unknown && unknown.cause().equals(NOT_CREATED);
    }

    /**
     * @param missing the methods that have not returned, or only a guess
     * @param complete tells whether a method's result has reached all of its objects
     */
    Returned conclude(Set<String> causes, Inputs inputs, List<Step> missing, Predicate<Step> complete) {
        boolean exhaustive = missing.isEmpty();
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
        // The next reconciliation applies a size that this one records.
        boolean scales = differs(next.replicas(), replicas);
        Inputs delivered = exhaustive && !edit && !scales && !changes.hasNewInputs()
                ? applied.inputs().withSpecOf(inputs)
                : applied.inputs();
        if (inputs.isEditOf(delivered) && differs(applied.replicas(), replicas)) {
            delivered = delivered.withoutSpec();
        }
        boolean inProgress = applied.inputs().release() != null
                && Stream.concat(heldMethods.stream(), missing.stream()).anyMatch(applied::isUnfinished);
        Progress progress = progressOf(delivered.isEditOf(applied.inputs()), complete);
        return new Returned(
                new Applied(delivered.completedWith(inputs.related()), next.objects(), replicas, progress),
                changes.conclude(causes, edit ? Edit.NEW : inProgress ? Edit.IN_PROGRESS : Edit.NONE, exhaustive),
                true);
    }

    /** Returns whether an admitted object differs from the applied one. */
    boolean hasChangedObjects() {
        return differs(applied.objects(), written.recordIn(applied, false).objects());
    }

    /** A new entry does not count, because an object that is created early changes nothing. */
    private static boolean differs(Map<String, ?> before, Map<String, ?> after) {
        return !after.entrySet().containsAll(before.entrySet());
    }

    /** An edit that goes ahead may take several reconciliations, and a further update may hold the rest of it. */
    private Progress progressOf(boolean editBegins, Predicate<Step> complete) {
        Predicate<Step> unfinished = step -> heldMethods.contains(step)
                ? applied.isUnfinished(step)
                : (editBegins || applied.isUnfinished(step)) && !complete.test(step);
        return applied.progress() instanceof Unfinished
                        || plan.steps(Role.DESIRED).anyMatch(unfinished)
                ? new Unfinished(plan.steps(Role.DESIRED)
                        .filter(unfinished.negate())
                        .map(Step::name)
                        .collect(Collectors.toCollection(TreeSet::new)))
                : applied.progress();
    }

    private List<? extends HasMetadata> liveObjectsOf(Step step) {
        return rollouts.dependents().listDependents(owner, step);
    }

    private InformerCache<HasMetadata> cacheOf(HasMetadata live) {
        return rollouts.dependents().cacheFor(Kind.of(live).type());
    }

    private DesiredObject<?> keep(Step step, HasMetadata live) {
        heldMethods.add(step);
        return new DesiredObject<>(
                live,
                Key.of(live),
                owner,
                ComponentSettings.of(plan, step),
                List.of(live),
                step.name(),
                () -> 0,
                cacheOf(live));
    }
}
