package io.davit.operator.runtime.reconcile.disruption;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.operator.Desired;
import io.davit.operator.cache.Key;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.DeepCopy;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.apply.Applier;
import io.davit.operator.runtime.apply.DesiredObject;
import io.davit.operator.runtime.apply.InvalidResultException;
import io.davit.operator.runtime.explain.Explanation.Action;
import io.davit.operator.runtime.informer.InformerCache;
import io.davit.operator.runtime.reconcile.dependent.ChangeExecutor;
import io.davit.operator.runtime.reconcile.dependent.ChangePlanner;
import io.davit.operator.runtime.reconcile.dependent.DependentCaches;
import io.davit.operator.runtime.reconcile.dependent.ObjectUsage;
import io.davit.operator.runtime.reconcile.disruption.Member.Health;
import io.davit.operator.runtime.reconcile.disruption.Member.Trait;
import io.davit.operator.runtime.reconcile.step.Arguments;
import io.davit.operator.runtime.reconcile.step.Outcome;
import io.davit.operator.runtime.reconcile.step.Report;
import io.davit.operator.runtime.reconcile.step.StepResult;
import io.davit.operator.runtime.status.Readiness;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetSpec;
import io.fabric8.kubernetes.api.model.apps.StatefulSetUpdateStrategy;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Members that are the pods of StatefulSets. The strategy {@code OnDelete} leaves their restarts to the procedure, which
 * also changes {@code replicas}. Kubernetes recreates a missing pod, even while the operator is down.
 */
public record StatefulSetMembers(
        ChangePlanner planner,
        ChangeExecutor executor,
        Applier applier,
        DependentCaches dependents,
        InformerCache<Pod> pods,
        MemberClient client,
        ApiClient api) {
    /** Selects the pods of all StatefulSets. A label of the operator's own would restart the existing pods. */
    public static final String POD_SELECTOR = "statefulset.kubernetes.io/pod-name";

    private static final Pattern POD_NAME = Pattern.compile("(.+)-(0|[1-9]\\d{0,2})");

    MemberGroup group(Arguments arguments, List<DesiredObject<?>> desired, Set<Trait> traits, Instant now) {
        return new Group(arguments, desired, traits, now);
    }

    /** Returns the key of the StatefulSet to which a pod of this name would belong. */
    public static Optional<Key> setOf(Key pod) {
        Matcher name = POD_NAME.matcher(pod.name());
        return name.matches() ? Optional.of(new Key(pod.namespace(), name.group(1))) : Optional.empty();
    }

    private static int ordinalOf(Key pod) {
        return Integer.parseInt(pod.name().substring(pod.name().lastIndexOf('-') + 1));
    }

    private final class Group implements MemberGroup {
        private final Arguments arguments;
        private final List<DesiredObject<?>> desired;
        private final Set<Trait> commonTraits;
        private final Instant now;
        private final String name;
        private final Map<Key, StatefulSet> sets = new LinkedHashMap<>();
        private final Map<Key, Optional<? extends HasMetadata>> cachedPods = new HashMap<>();
        private boolean applied;

        Group(Arguments arguments, List<DesiredObject<?>> desired, Set<Trait> commonTraits, Instant now) {
            this.arguments = arguments;
            this.desired = desired;
            this.commonTraits = commonTraits;
            this.now = now;
            this.name = RosterAnnotation.groupOf(arguments.step());
        }

        @Override
        public Outcome apply(Roster roster) {
            Outcome outcome = executor.execute(
                    arguments,
                    desired.stream()
                            .map(each -> planner.plan(each.isPreviousResult() ? each : withoutDisruption(each, roster)))
                            .toList());
            applied = outcome.result() instanceof StepResult.Objects;
            return outcome;
        }

        private DesiredObject<?> withoutDisruption(DesiredObject<?> object, Roster roster) {
            StatefulSet live = (StatefulSet) object.cache().get(object.key()).orElse(null);
            StatefulSet set = DeepCopy.copy(api, (StatefulSet) object.object());
            StatefulSetSpec spec = requireGuardable(set.getSpec(), object.methodName());
            spec.setUpdateStrategy(new StatefulSetUpdateStrategy(null, "OnDelete"));
            if (spec.getPodManagementPolicy() == null) {
                // With OrderedReady, one unready pod would block the repair of those after it.
                spec.setPodManagementPolicy(
                        live == null ? "Parallel" : live.getSpec().getPodManagementPolicy());
            }
            int current = live == null
                    ? size(roster, object.key(), false)
                    : live.getSpec().getReplicas();
            if (current > 0 || !roster.isBootstrapping(name)) {
                spec.setReplicas(current);
            }
            boolean keepsPods = live != null && live.getSpec().getSelector().equals(spec.getSelector());
            return object.basedOn(live, set)
                    .withRecreation(object.settings().recreate() && keepsPods, Desired.Cascade.ORPHAN);
        }

        /** Returns the number of replicas that the roster has for a StatefulSet. */
        private int size(Roster roster, Key set, boolean withRemoved) {
            return roster.keysOf(name)
                    .filter(pod -> setOf(pod).equals(Optional.of(set)))
                    .filter(pod -> withRemoved || roster.phaseOf(new Member.Id(name, pod)) != Roster.Phase.REMOVED)
                    .mapToInt(pod -> ordinalOf(pod) + 1)
                    .max()
                    .orElse(0);
        }

        @Override
        public List<Member> snapshot(Roster roster) {
            sets.clear();
            cachedPods.clear();
            dependents.listDependents(Key.of(arguments.resource()), arguments.step()).stream()
                    .filter(set -> set.hasOwnerReferenceFor(
                            arguments.resource().getMetadata().getUid()))
                    .forEach(set -> sets.put(Key.of(set), (StatefulSet) set));
            Map<Key, Integer> desiredSizes = new LinkedHashMap<>();
            desired.forEach(each -> desiredSizes.put(
                    each.key(), ((StatefulSet) each.object()).getSpec().getReplicas()));
            Stream.concat(sets.keySet().stream(), roster.keysOf(name).flatMap(pod -> setOf(pod).stream()))
                    .forEach(set -> desiredSizes.putIfAbsent(set, 0));
            List<Member> members = new ArrayList<>();
            desiredSizes.forEach((set, desiredSize) -> {
                int size = Math.max(size(roster, set, true), replicasOf(set));
                for (int ordinal = Math.max(size, applied ? desiredSize : 0) - 1; ordinal >= 0; ordinal--) {
                    members.add(member(roster, set, ordinal, size, desiredSize));
                }
            });
            return members;
        }

        private Member member(Roster roster, Key setKey, int ordinal, int size, int desiredSize) {
            Member.Id id = new Member.Id(name, new Key(setKey.namespace(), setKey.name() + "-" + ordinal));
            StatefulSet set = sets.get(setKey);
            Pod pod = pods.get(id.key()).orElse(null);
            cachedPods.put(id.key(), Optional.ofNullable(pod));
            boolean observed = set != null
                    && set.getStatus() != null
                    && Objects.equals(
                            set.getStatus().getObservedGeneration(),
                            set.getMetadata().getGeneration());
            Set<Trait> traits = EnumSet.of(Trait.REPLACEABLE);
            traits.addAll(commonTraits);
            Trait.DESIRED.addIf(ordinal < desiredSize, traits);
            Trait.PROVISIONED.addIf(ordinal < replicasOf(setKey), traits);
            Trait.OUT_OF_TURN.addIf(ordinal != size && ordinal != size - 1, traits);
            Trait.UNCERTAIN.addIf(!applied || (set != null && !observed), traits);
            Trait.OUTDATED.addIf(
                    set != null
                            && observed
                            && pod != null
                            && !Objects.equals(
                                    set.getStatus().getUpdateRevision(),
                                    pod.getMetadata().getLabels().get("controller-revision-hash")),
                    traits);
            Trait.VOLUMES_LEFT.addIf(
                    roster.entries().get(id) instanceof Roster.Entry entry
                            && !remainingVolumes(id.key(), entry).isEmpty(),
                    traits);
            return pod == null
                    ? new Member(id, Health.MISSING, traits, "")
                    : new Member(
                            id, healthOf(pod, set), traits, pod.getMetadata().getUid());
        }

        /** The StatefulSet controller deletes a finished pod and adopts an orphan. Until then, nothing may be done with them. */
        private Health healthOf(Pod pod, @Nullable StatefulSet set) {
            if (set == null
                    || pod.isMarkedForDeletion()
                    || MemberHealth.hasFinished(pod)
                    || !pod.hasOwnerReferenceFor(set.getMetadata().getUid())) {
                return Health.TERMINATING;
            }
            int minReadySeconds = Objects.requireNonNullElse(set.getSpec().getMinReadySeconds(), 0);
            return MemberHealth.of(
                    pod,
                    Readiness.notReadyReason(pod).isEmpty()
                            && (minReadySeconds == 0
                                    || MemberHealth.isReadySince(pod, now.minusSeconds(minReadySeconds))));
        }

        private int replicasOf(Key set) {
            return sets.get(set) instanceof StatefulSet live ? live.getSpec().getReplicas() : 0;
        }

        @Override
        public boolean isCurrent() {
            Map<Key, Optional<? extends HasMetadata>> cachedSets = new HashMap<>();
            sets.forEach((key, set) -> cachedSets.put(key, Optional.of(set)));
            return client.areCurrent(
                            Kind.of(StatefulSet.class),
                            dependents.cacheFor(StatefulSet.class).scope().labelSelector(),
                            cachedSets)
                    && client.areCurrent(Kind.of(Pod.class), POD_SELECTOR, cachedPods);
        }

        @Override
        public Optional<? extends HasMetadata> find(Member member) {
            return cachedPods.getOrDefault(member.id().key(), Optional.empty());
        }

        @Override
        public void validateRestart(Member member) {
            // The API server has accepted the pod template.
        }

        @Override
        public void restart(Member member, boolean requested) {
            client.stop(find(member).orElseThrow(), member);
        }

        /** The controller applies {@code whenScaled} only to a pod that still exists, which an evicted one may not. */
        @Override
        public List<? extends HasMetadata> volumesOf(Offer removal) {
            Key pod = removal.member().id().key();
            boolean deleted = removal.type() == Offer.Type.REPLACE
                    || findSet(pod)
                            .map(set -> set.getSpec().getPersistentVolumeClaimRetentionPolicy())
                            .filter(policy -> "Delete".equals(policy.getWhenScaled()))
                            .isPresent();
            return deleted ? claimsOf(pod) : List.of();
        }

        @Override
        public Report repair(Member member, Roster.Entry entry) {
            Key pod = member.id().key();
            StatefulSet set = findSet(pod).orElse(null);
            if (set == null) {
                return Report.EMPTY;
            }
            int ordinal = ordinalOf(pod);
            boolean removed = entry.phase() == Roster.Phase.REMOVED;
            Report report = Report.EMPTY;
            if (removed
                    ? set.getSpec().getReplicas() == ordinal + 1
                    : set.getSpec().getReplicas() <= ordinal) {
                report = scale(set, removed ? ordinal : ordinal + 1);
            }
            List<PersistentVolumeClaim> volumes = remainingVolumes(pod, entry);
            for (HasMetadata volume : volumes) {
                report = report.and(client.deleteVolume(arguments.resource(), arguments.step(), volume, member));
            }
            // The controller may have recreated the pod with the old PVC, whose deletion it then blocks.
            if (!removed
                    && !volumes.isEmpty()
                    && member.isRunnable()
                    && find(member).orElse(null) instanceof Pod live
                    && live.getSpec().getNodeName() != null) {
                client.stop(live, member);
                report = report.and(MemberClient.report(arguments.step(), "deleted", live));
            }
            return report;
        }

        private Report scale(StatefulSet set, int replicas) {
            ObjectNode patch = JsonNodeFactory.instance.objectNode();
            patch.putObject("spec").put("replicas", replicas);
            sets.put(Key.of(set), client.patch(set, patch, dependents.cacheFor(StatefulSet.class)));
            applier.forget(set); // many steps in a row are not a write loop
            return Report.of(
                    new Action(arguments.step().name(), "changed", Kind.describe(set), List.of("spec.replicas")));
        }

        private List<PersistentVolumeClaim> remainingVolumes(Key pod, Roster.Entry entry) {
            return entry.phase().isReleased() && !entry.volumes().isEmpty()
                    ? claimsOf(pod).stream()
                            .filter(claim ->
                                    entry.volumes().contains(claim.getMetadata().getUid()))
                            .toList()
                    : List.of();
        }

        private List<PersistentVolumeClaim> claimsOf(Key pod) {
            return findSet(pod).stream()
                    .flatMap(set -> ObjectUsage.claimNames(set, pod.name()).stream())
                    .flatMap(claim -> api.find(Kind.of(PersistentVolumeClaim.class), pod.namespace(), claim).stream())
                    .toList();
        }

        private Optional<StatefulSet> findSet(Key pod) {
            return setOf(pod).map(sets::get);
        }
    }

    private static StatefulSetSpec requireGuardable(@Nullable StatefulSetSpec spec, String method) {
        if (spec == null
                || spec.getReplicas() == null
                || spec.getReplicas() < 0
                || spec.getReplicas() > Roster.MAX_MEMBERS) {
            throw new InvalidResultException(
                    "%s has a guard, so it must set replicas, to at most %d; point an autoscaler at the resource instead"
                            .formatted(method, Roster.MAX_MEMBERS));
        }
        if (spec.getUpdateStrategy() != null
                && !"OnDelete".equals(spec.getUpdateStrategy().getType())) {
            throw new InvalidResultException(
                    method + " has a guard for its pods, which a rolling update would bypass; omit updateStrategy");
        }
        if (spec.getOrdinals() != null
                && Objects.requireNonNullElse(spec.getOrdinals().getStart(), 0) != 0) {
            throw new InvalidResultException(method + " has a guard for its pods, whose ordinals must start at 0");
        }
        return spec;
    }
}
