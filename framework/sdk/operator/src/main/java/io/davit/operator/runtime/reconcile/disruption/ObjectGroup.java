package io.davit.operator.runtime.reconcile.disruption;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.operator.cache.Key;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.DeepCopy;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.informer.InformerCache;
import io.davit.operator.runtime.reconcile.dependent.DependentCaches;
import io.davit.operator.runtime.reconcile.dependent.ObjectId;
import io.davit.operator.runtime.reconcile.dependent.ObjectUsage;
import io.davit.operator.runtime.reconcile.disruption.Member.Trait;
import io.davit.operator.runtime.reconcile.step.Permit;
import io.davit.operator.runtime.reconcile.step.Report;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A snapshot of the pods or workloads that a method returns. */
final class ObjectGroup implements MemberGroup {
    private static final String RESTARTED_AT = "kubectl.kubernetes.io/restartedAt";

    private final MemberForm.Query query;
    private final ObjectMembers form;
    private final DependentCaches dependents;
    private final MemberClient client;
    private final InformerCache<? extends HasMetadata> cache;
    private final Map<Key, Optional<? extends HasMetadata>> cached = new LinkedHashMap<>();
    private final List<Member> members;

    ObjectGroup(MemberForm.Query query, ObjectMembers form) {
        this.query = query;
        this.form = form;
        this.dependents = form.dependents();
        this.client = form.client();
        this.cache = dependents.cacheFor(query.step().kinds().getFirst());
        boolean unrecorded = query.roster().isBootstrapping(query.group());
        Stream.of(
                        unrecorded || query.desired().permit().allows(Permit.UPDATE)
                                ? query.desired().items().keySet().stream()
                                : Stream.<Key>empty(),
                        query.roster().keysOf(query.group()).toList().reversed().stream(),
                        dependents.listDependents(query.resource(), query.step()).stream()
                                .map(Key::of))
                .flatMap(keys -> keys)
                .forEach(key -> cached.computeIfAbsent(key, cache::get));
        Set<Key> assumed = unrecorded ? findAssumedMembers() : Set.of();
        this.members = cached.keySet().stream()
                .map(key -> member(new Member.Id(query.group(), key), assumed.contains(key)))
                .toList();
    }

    /**
     * Returns the missing members that count as admitted in a group without a roster. The first members may need each
     * other. In a running group, whose roster was lost, a missing member may be a new one or a former one. To admit only one
     * is safe in both cases.
     */
    private Set<Key> findAssumedMembers() {
        return query.desired().items().keySet().stream()
                .filter(key -> find(key).isEmpty())
                .limit(isRunning() ? 1 : Long.MAX_VALUE)
                .collect(Collectors.toSet());
    }

    /** Returns whether there are members, and they are ready without the missing ones. */
    private boolean isRunning() {
        List<? extends HasMetadata> existing =
                cached.keySet().stream().flatMap(key -> find(key).stream()).toList();
        return !existing.isEmpty() && existing.stream().allMatch(each -> healthOf(each) == Member.Health.READY);
    }

    private Member.Health healthOf(HasMetadata live) {
        return MemberHealth.of(live, form.readiness().isReady(query.scope(), query.step(), live));
    }

    private Member member(Member.Id id, boolean assumed) {
        HasMetadata live = find(id.key()).orElse(null);
        DesiredMembers.Item item = query.desired().items().get(id.key());
        boolean unplanned = !query.desired().isKnown();
        Set<Trait> traits = EnumSet.noneOf(Trait.class);
        traits.addAll(query.traits());
        Trait.REPLACEABLE.addIf(cache.type() == Pod.class, traits);
        Trait.NOT_RECREATABLE.addIf(cache.type() == Pod.class && unplanned, traits);
        Trait.DESIRED.addIf(item != null || (unplanned && query.roster().phaseOf(id) != null), traits);
        Trait.PROVISIONED.addIf(live == null ? assumed : !live.isMarkedForDeletion(), traits);
        Trait.OUTDATED.addIf(live != null && item != null && form.isOutdated(item, live), traits);
        Trait.VOLUMES_LEFT.addIf(
                query.roster().entries().get(id) instanceof Roster.Entry entry
                        && !remainingVolumes(entry).isEmpty(),
                traits);
        if (live == null) {
            // A restored resource does not adopt a member that is already terminating.
            boolean terminating = cached.getOrDefault(id.key(), Optional.empty())
                    .filter(HasMetadata::isMarkedForDeletion)
                    .isPresent();
            Member.Health health = terminating ? Member.Health.TERMINATING : Member.Health.MISSING;
            return new Member(id, health, query.desired().permit(), traits, "", Storage.UNKNOWN);
        }
        return new Member(id, healthOf(live), query.desired().permit(), traits, incarnationOf(live), storageOf(live));
    }

    /** Only the resource's own PVCs are known. */
    private Storage storageOf(HasMetadata member) {
        return Storage.of(ObjectUsage.usedBy(member).stream()
                .filter(used -> used.type() == PersistentVolumeClaim.class)
                .flatMap(used -> dependents.find(used).stream())
                .toList());
    }

    @Override
    public List<Member> members() {
        return members;
    }

    private String incarnationOf(HasMetadata live) {
        return live.getMetadata().getUid()
                + (live instanceof Pod
                        ? ""
                        : client.api()
                                .tree(live)
                                .at("/spec/template/metadata/annotations")
                                .path(RESTARTED_AT)
                                .asText());
    }

    @Override
    public boolean isCurrent() {
        return client.areCurrent(cache.scope().kind(), labelSelector(), cached);
    }

    @Override
    public String labelSelector() {
        return cache.scope().labelSelector();
    }

    @Override
    public Optional<? extends HasMetadata> find(Member member) {
        return find(member.id().key());
    }

    private Optional<? extends HasMetadata> find(Key key) {
        return cached.getOrDefault(key, Optional.empty())
                .filter(object -> form.isOwned(object, query.resource(), query.step()));
    }

    @Override
    public void validateRestart(Member member) {
        boolean recreated = cache.type() == Pod.class;
        if ((recreated || (Step.isWorkload(cache.type()) && member.is(Trait.OUTDATED)))
                && query.desired().items().get(member.id().key()) instanceof DesiredMembers.Item each) {
            try {
                form.applier().validateReplacement(each.basedOn(null));
            } catch (KubernetesClientException e) {
                // A quota may deny the creation of a workload, and yet permit its update.
                if (recreated || ApiClient.isInvalid(e)) {
                    throw e;
                }
            }
        }
    }

    @Override
    public void restart(Member member, boolean requested) {
        HasMetadata live = find(member).orElseThrow();
        if (live instanceof Pod) {
            client.stop(live, member);
            return;
        }
        if (member.is(Trait.OUTDATED)) {
            live = form.applier()
                    .apply(form.applier()
                            .plan(Objects.requireNonNull(query.desired()
                                            .items()
                                            .get(member.id().key()))
                                    .basedOn(live)))
                    .object();
        }
        if (requested) {
            ObjectNode patch = JsonNodeFactory.instance.objectNode();
            patch.withObject("/spec/template/metadata/annotations")
                    .put(RESTARTED_AT, query.scope().now().toString());
            client.patch(live, patch, dependents.cacheFor(Kind.of(live).type()));
        }
    }

    /** These are the resource's own PVCs that nothing else uses. A scale-down deletes only undesired ones. */
    @Override
    public List<? extends HasMetadata> volumesOf(Offer removal) {
        Key key = removal.member().id().key();
        HasMetadata member = find(key).orElse(null);
        if (member == null && query.desired().items().get(key) instanceof DesiredMembers.Item each) {
            member = DeepCopy.copy(client.api(), each.stamped());
            member.getMetadata().setNamespace(key.namespace());
        }
        if (member == null) {
            return List.of();
        }
        Set<ObjectId> exclusive = ObjectUsage.usedBy(member);
        ObjectId self = new ObjectId(cache.type(), key);
        List<? extends HasMetadata> all =
                dependents.listAllDependents(Key.of(query.resource())).toList();
        all.stream()
                .filter(other -> !ObjectId.of(other).equals(self))
                .forEach(other -> exclusive.removeAll(ObjectUsage.usedBy(other)));
        List<? extends HasMetadata> candidates =
                removal.type() == Offer.Type.REPLACE ? all : form.pruner().undesired(query.resource(), query.scope());
        return candidates.stream()
                .filter(each -> each instanceof PersistentVolumeClaim && exclusive.contains(ObjectId.of(each)))
                .toList();
    }

    /** The method's step creates a missing member. */
    @Override
    public Report repair(Member member, Roster.Entry entry) {
        HasMetadata live = find(member).orElse(null);
        if (live == null) {
            return Report.of(remainingVolumes(entry).stream()
                    .map(claim -> client.deleteVolume(query.resource(), query.step(), claim, member))
                    .toList());
        }
        if (live.isMarkedForDeletion()) {
            return Report.EMPTY;
        }
        client.stop(live, member);
        client.log()
                .deleted(
                        query.resource(),
                        live,
                        entry.phase().isReleased()
                                ? "the member was removed"
                                : "the kubelet has evicted or stopped it");
        return MemberClient.report(query.step(), "deleted", live);
    }

    private List<? extends HasMetadata> remainingVolumes(Roster.Entry entry) {
        return entry.phase().isReleased()
                ? dependents
                        .listAllDependents(Key.of(query.resource()))
                        .filter(each -> each instanceof PersistentVolumeClaim
                                && entry.volumes().contains(each.getMetadata().getUid()))
                        .toList()
                : List.of();
    }
}
