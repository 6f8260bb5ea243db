package io.davit.operator.runtime.reconcile.disruption;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.operator.cache.Key;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.apply.Applier;
import io.davit.operator.runtime.explain.Explanation.Action;
import io.davit.operator.runtime.informer.InformerCache;
import io.davit.operator.runtime.reconcile.dependent.DependentCaches;
import io.davit.operator.runtime.reconcile.dependent.FinishedPods;
import io.davit.operator.runtime.reconcile.dependent.ObjectUsage;
import io.davit.operator.runtime.reconcile.disruption.Member.Health;
import io.davit.operator.runtime.reconcile.disruption.Member.Trait;
import io.davit.operator.runtime.reconcile.disruption.MemberMemory.Claims;
import io.davit.operator.runtime.reconcile.step.Permit;
import io.davit.operator.runtime.reconcile.step.Report;
import io.davit.operator.runtime.status.Readiness;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A snapshot of the pods of a method's StatefulSets. */
final class StatefulSetGroup implements MemberGroup {
    private final MemberForm.Query query;
    private final DependentCaches dependents;
    private final Applier applier;
    private final MemberClient client;
    private final Map<Key, StatefulSet> sets = new LinkedHashMap<>();
    private final Map<Key, Optional<? extends HasMetadata>> cachedPods = new HashMap<>();
    private final List<Member> members = new ArrayList<>();

    StatefulSetGroup(
            MemberForm.Query query,
            DependentCaches dependents,
            InformerCache<Pod> pods,
            Applier applier,
            MemberClient client) {
        this.query = query;
        this.dependents = dependents;
        this.applier = applier;
        this.client = client;
        dependents.listDependents(query.resource(), query.step()).stream()
                .filter(set ->
                        set.hasOwnerReferenceFor(query.resource().getMetadata().getUid()))
                .forEach(set -> sets.put(Key.of(set), (StatefulSet) set));
        Stream.of(
                        query.desired().items().keySet().stream(),
                        sets.keySet().stream(),
                        query.roster().keysOf(query.group()).flatMap(pod -> StatefulSetMembers.setOf(pod).stream()))
                .flatMap(keys -> keys)
                .distinct()
                .forEach(set -> readMembersOf(set, pods));
    }

    private void readMembersOf(Key set, InformerCache<Pod> pods) {
        int size = Math.max(StatefulSetMembers.size(query.roster(), query.group(), set, true), replicasOf(set));
        int desiredSize = query.desired().isKnown() ? desiredReplicasOf(set) : size;
        int count = query.desired().permit().allows(Permit.UPDATE) ? Math.max(size, desiredSize) : size;
        for (int ordinal = count - 1; ordinal >= 0; ordinal--) {
            Key key = new Key(set.namespace(), set.name() + "-" + ordinal);
            Optional<Pod> pod = pods.get(key);
            Set<Trait> traits = EnumSet.of(Trait.REPLACEABLE);
            traits.addAll(query.traits());
            Trait.DESIRED.addIf(ordinal < desiredSize, traits);
            Trait.PROVISIONED.addIf(ordinal < replicasOf(set), traits);
            Trait.OUT_OF_TURN.addIf(ordinal != size && ordinal != size - 1, traits);
            cachedPods.put(key, pod);
            members.add(member(new Member.Id(query.group(), key), sets.get(set), pod.orElse(null), traits));
        }
    }

    @Override
    public boolean hasOutdatedStatus() {
        int counted = sets.values().stream()
                .filter(set -> set.getStatus() != null)
                .mapToInt(set -> Objects.requireNonNullElse(set.getStatus().getReadyReplicas(), 0))
                .sum();
        return counted > members.stream().filter(each -> !each.isDown()).count();
    }

    private int desiredReplicasOf(Key set) {
        return query.desired().items().get(set) instanceof DesiredMembers.Item item
                ? ((StatefulSet) item.stamped()).getSpec().getReplicas()
                : 0;
    }

    private Member member(Member.Id id, @Nullable StatefulSet set, @Nullable Pod pod, Set<Trait> traits) {
        boolean observed = set != null
                && set.getStatus() != null
                && Objects.equals(
                        set.getStatus().getObservedGeneration(),
                        set.getMetadata().getGeneration());
        // Until the controller has seen the template, it is unknown which pods have it.
        Permit permit = query.desired().permit().and(set == null || observed ? Permit.DELETE : Permit.UPDATE);
        Trait.OUTDATED.addIf(
                set != null
                        && observed
                        && pod != null
                        && !Objects.equals(
                                set.getStatus().getUpdateRevision(),
                                pod.getMetadata().getLabels().get("controller-revision-hash")),
                traits);
        Trait.VOLUMES_LEFT.addIf(
                query.roster().entries().get(id) instanceof Roster.Entry entry
                        && !remainingVolumes(id.key(), entry).isEmpty(),
                traits);
        if (pod == null) {
            return new Member(id, Health.MISSING, permit, traits, "", Storage.UNKNOWN);
        }
        Health health = healthOf(pod, set);
        Claims claims = set == null || health == Health.TERMINATING
                ? Claims.UNKNOWN
                : query.memory().claimsOf(pod, () -> lookUpClaims(set, id.key()));
        Trait.VOLUME_TERMINATING.addIf(claims.terminating(), traits);
        return new Member(id, health, permit, traits, pod.getMetadata().getUid(), claims.storage());
    }

    private Optional<Claims> lookUpClaims(StatefulSet set, Key pod) {
        List<PersistentVolumeClaim> claims = claimsOf(pod);
        return claims.size() == set.getSpec().getVolumeClaimTemplates().size()
                ? Optional.of(
                        new Claims(Storage.of(claims), claims.stream().anyMatch(HasMetadata::isMarkedForDeletion)))
                : Optional.empty();
    }

    @Override
    public List<Member> members() {
        return members;
    }

    /** The StatefulSet controller deletes a finished pod and adopts an orphan. Until then, nothing may be done with them. */
    private Health healthOf(Pod pod, @Nullable StatefulSet set) {
        if (set == null
                || pod.isMarkedForDeletion()
                || FinishedPods.hasFinished(pod)
                || !pod.hasOwnerReferenceFor(set.getMetadata().getUid())) {
            return Health.TERMINATING;
        }
        int minReadySeconds = Objects.requireNonNullElse(set.getSpec().getMinReadySeconds(), 0);
        return MemberHealth.of(
                pod,
                Readiness.notReadyReason(pod).isEmpty()
                        && (minReadySeconds == 0
                                || MemberHealth.isReadySince(
                                        pod, query.scope().now().minusSeconds(minReadySeconds))));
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
                && client.areCurrent(Kind.of(Pod.class), labelSelector(), cachedPods);
    }

    @Override
    public String labelSelector() {
        return StatefulSetMembers.POD_SELECTOR;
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
        int ordinal = StatefulSetMembers.ordinalOf(pod);
        boolean removed = entry.phase() == Roster.Phase.REMOVED;
        Report report = Report.EMPTY;
        if (removed ? set.getSpec().getReplicas() == ordinal + 1 : set.getSpec().getReplicas() <= ordinal) {
            report = scale(set, removed ? ordinal : ordinal + 1);
        }
        List<PersistentVolumeClaim> volumes = remainingVolumes(pod, entry);
        for (HasMetadata volume : volumes) {
            query.memory().forgetClaimsOf(pod);
            report = report.and(client.deleteVolume(query.resource(), query.step(), volume, member));
        }
        // The controller may have recreated the pod with the old PVC, whose deletion it then blocks.
        if (!removed
                && !volumes.isEmpty()
                && member.isRunnable()
                && find(member).orElse(null) instanceof Pod live
                && live.getSpec().getNodeName() != null) {
            client.stop(live, member);
            report = report.and(MemberClient.report(query.step(), "deleted", live));
        }
        return report;
    }

    private Report scale(StatefulSet set, int replicas) {
        ObjectNode patch = JsonNodeFactory.instance.objectNode();
        patch.putObject("spec").put("replicas", replicas);
        sets.put(Key.of(set), client.patch(set, patch, dependents.cacheFor(StatefulSet.class)));
        applier.forget(set); // many steps in a row are not a write loop
        return Report.of(new Action(query.step().name(), "changed", Kind.describe(set), List.of("spec.replicas")));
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
                .flatMap(claim ->
                        client.api().find(Kind.of(PersistentVolumeClaim.class), pod.namespace(), claim).stream())
                .toList();
    }

    private Optional<StatefulSet> findSet(Key pod) {
        return StatefulSetMembers.setOf(pod).map(sets::get);
    }
}
