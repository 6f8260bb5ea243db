package io.davit.operator.runtime.reconcile.disruption;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.operator.Desired;
import io.davit.operator.cache.Key;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.api.DeepCopy;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.apply.Applier;
import io.davit.operator.runtime.apply.DesiredObject;
import io.davit.operator.runtime.apply.OwnershipMetadata;
import io.davit.operator.runtime.informer.InformerCache;
import io.davit.operator.runtime.reconcile.dependent.Change;
import io.davit.operator.runtime.reconcile.dependent.ChangeExecutor;
import io.davit.operator.runtime.reconcile.dependent.ChangePlanner;
import io.davit.operator.runtime.reconcile.dependent.DependentCaches;
import io.davit.operator.runtime.reconcile.dependent.ObjectId;
import io.davit.operator.runtime.reconcile.dependent.ObjectUsage;
import io.davit.operator.runtime.reconcile.dependent.Pruner;
import io.davit.operator.runtime.reconcile.disruption.Member.Trait;
import io.davit.operator.runtime.reconcile.step.Arguments;
import io.davit.operator.runtime.reconcile.step.Failure;
import io.davit.operator.runtime.reconcile.step.Outcome;
import io.davit.operator.runtime.reconcile.step.ReadinessRules;
import io.davit.operator.runtime.reconcile.step.Report;
import io.davit.operator.runtime.reconcile.step.StepScope;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Members that are the pods or workloads which a method returns. An outdated pod is recreated, and a workload is updated. */
public record ObjectMembers(
        ChangePlanner planner,
        ChangeExecutor executor,
        Applier applier,
        DependentCaches dependents,
        Pruner pruner,
        ReadinessRules readiness,
        MemberRevisions revisions,
        MemberClient client,
        OwnershipMetadata metadata) {
    private static final String RESTARTED_AT = "kubectl.kubernetes.io/restartedAt";

    /** @param stamped the object with its revision */
    private record Wanted(DesiredObject<?> desired, HasMetadata stamped) {
        DesiredObject<?> basedOn(@Nullable HasMetadata live) {
            return desired.basedOn(live, stamped);
        }
    }

    MemberGroup group(Arguments arguments, List<DesiredObject<?>> desired, Set<Trait> traits, StepScope scope) {
        Map<Key, Wanted> wanted = new LinkedHashMap<>();
        desired.forEach(each -> wanted.put(
                each.key(),
                new Wanted(each, each.isPreviousResult() ? each.object() : revisions.stamp(each.object()))));
        return new Group(arguments, wanted, traits, scope);
    }

    private final class Group implements MemberGroup {
        private final Arguments arguments;
        private final Step step;
        private final Map<Key, Wanted> wanted;
        private final Set<Trait> commonTraits;
        private final StepScope scope;
        private final String name;
        private final InformerCache<? extends HasMetadata> cache;
        private final Map<Key, Optional<? extends HasMetadata>> cached = new LinkedHashMap<>();

        Group(Arguments arguments, Map<Key, Wanted> wanted, Set<Trait> commonTraits, StepScope scope) {
            this.arguments = arguments;
            this.step = arguments.step();
            this.wanted = wanted;
            this.commonTraits = commonTraits;
            this.scope = scope;
            this.name = RosterAnnotation.groupOf(step);
            this.cache = dependents.cacheFor(step.kinds().getFirst());
        }

        @Override
        public Outcome apply(Roster roster) {
            List<Change> changes = new ArrayList<>();
            Report report = Report.EMPTY;
            for (Wanted each : wanted.values()) {
                DesiredObject<?> desired = each.desired();
                if (planner.plan(desired) instanceof Change.Adopt adoption) {
                    report = report.and(executor.adopt(step, desired.settings(), adoption.live(), desired.resource()));
                }
                HasMetadata live =
                        cache.get(desired.key()).filter(this::isOwned).orElse(null);
                if (live == null) {
                    if (roster.permitsCreation(new Member.Id(name, desired.key()))) {
                        changes.add(planner.plan(each.basedOn(null)));
                    }
                } else if (live instanceof Pod pod) {
                    if (!MemberHealth.hasFinished(pod)) {
                        report = report.and(updateMetadata(each, pod));
                        cache.get(desired.key()).ifPresent(current -> changes.add(new Change.None(current)));
                    }
                } else {
                    boolean untouched =
                            live.isMarkedForDeletion() || desired.isPreviousResult() || isOutdated(each, live);
                    changes.add(
                            untouched
                                    ? new Change.None(live)
                                    : planner.plan(each.basedOn(live).withRecreation(false, Desired.Cascade.AUTO)));
                }
            }
            return executor.execute(arguments, changes).after(report);
        }

        private Report updateMetadata(Wanted each, Pod live) {
            ObjectNode patch = revisions.metadataPatch(each.stamped(), live, isOutdated(each, live));
            if (patch.isEmpty()
                    || live.isMarkedForDeletion()
                    || arguments.heldBy() != null
                    || each.desired().isPreviousResult()) {
                return Report.EMPTY;
            }
            try {
                return MemberClient.report(step, "changed", client.patch(live, patch, dependents.cacheFor(Pod.class)));
            } catch (KubernetesClientException e) {
                return Failure.of(scope.resource(), step.name(), e).report();
            }
        }

        private boolean isOwned(HasMetadata object) {
            return metadata.isOwnedBy(object, scope.resource())
                    && metadata.componentNameOf(object)
                            .equals(step.desiredAnnotation().value());
        }

        private boolean isOutdated(@Nullable Wanted each, HasMetadata live) {
            return each != null
                    && !each.desired().isPreviousResult()
                    && !live.isMarkedForDeletion()
                    && revisions.isOutdated(each.desired(), each.stamped(), live);
        }

        @Override
        public List<Member> snapshot(Roster roster) {
            cached.clear();
            Stream.of(
                            arguments.heldBy() == null ? wanted.keySet().stream() : Stream.<Key>empty(),
                            roster.keysOf(name).toList().reversed().stream(),
                            dependents.listDependents(Key.of(scope.resource()), step).stream()
                                    .map(Key::of))
                    .flatMap(keys -> keys)
                    .forEach(key -> cached.computeIfAbsent(key, cache::get));
            return cached.keySet().stream()
                    .map(key -> member(roster, new Member.Id(name, key)))
                    .toList();
        }

        private Member member(Roster roster, Member.Id id) {
            HasMetadata live = find(id.key()).orElse(null);
            Set<Trait> traits = EnumSet.noneOf(Trait.class);
            traits.addAll(commonTraits);
            Trait.REPLACEABLE.addIf(cache.type() == Pod.class, traits);
            Trait.DESIRED.addIf(wanted.containsKey(id.key()), traits);
            // The initial members count even if their creation has failed, because they may need each other.
            Trait.PROVISIONED.addIf(
                    live == null
                            ? roster.isBootstrapping(name) && wanted.containsKey(id.key())
                            : !live.isMarkedForDeletion(),
                    traits);
            Trait.OUTDATED.addIf(live != null && isOutdated(wanted.get(id.key()), live), traits);
            Trait.VOLUMES_LEFT.addIf(
                    roster.entries().get(id) instanceof Roster.Entry entry
                            && !remainingVolumes(entry).isEmpty(),
                    traits);
            return live == null
                    ? new Member(id, Member.Health.MISSING, traits, "")
                    : new Member(
                            id,
                            MemberHealth.of(live, readiness.isReady(scope, step, live)),
                            traits,
                            incarnationOf(live));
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
            return client.areCurrent(cache.scope().kind(), cache.scope().labelSelector(), cached);
        }

        @Override
        public Optional<? extends HasMetadata> find(Member member) {
            return find(member.id().key());
        }

        private Optional<? extends HasMetadata> find(Key key) {
            return cached.getOrDefault(key, Optional.empty()).filter(this::isOwned);
        }

        @Override
        public void validateRestart(Member member) {
            if (cache.type() == Pod.class && wanted.get(member.id().key()) instanceof Wanted each) {
                applier.validateReplacement(each.basedOn(null));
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
                live = applier.apply(applier.plan(
                                Objects.requireNonNull(wanted.get(member.id().key()))
                                        .basedOn(live)))
                        .object();
            }
            if (requested) {
                ObjectNode patch = JsonNodeFactory.instance.objectNode();
                patch.withObject("/spec/template/metadata/annotations")
                        .put(RESTARTED_AT, scope.now().toString());
                client.patch(live, patch, dependents.cacheFor(Kind.of(live).type()));
            }
        }

        /** These are the resource's own PVCs that nothing else uses. A scale-down deletes only undesired ones. */
        @Override
        public List<? extends HasMetadata> volumesOf(Offer removal) {
            Key key = removal.member().id().key();
            HasMetadata member = find(key).orElse(null);
            if (member == null && wanted.get(key) instanceof Wanted each) {
                member = DeepCopy.copy(client.api(), each.stamped());
                member.getMetadata().setNamespace(key.namespace());
            }
            if (member == null) {
                return List.of();
            }
            Set<ObjectId> exclusive = ObjectUsage.usedBy(member);
            ObjectId self = new ObjectId(cache.type(), key);
            List<? extends HasMetadata> all =
                    dependents.listAllDependents(Key.of(scope.resource())).toList();
            all.stream()
                    .filter(other -> !ObjectId.of(other).equals(self))
                    .forEach(other -> exclusive.removeAll(ObjectUsage.usedBy(other)));
            List<? extends HasMetadata> candidates =
                    removal.type() == Offer.Type.REPLACE ? all : pruner.undesired(scope.resource(), scope);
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
                        .map(claim -> client.deleteVolume(scope.resource(), step, claim, member))
                        .toList());
            }
            if (live.isMarkedForDeletion()) {
                return Report.EMPTY;
            }
            client.stop(live, member);
            client.log()
                    .deleted(
                            scope.resource(),
                            live,
                            entry.phase().isReleased()
                                    ? "the member was removed"
                                    : "the kubelet has evicted or stopped it");
            return MemberClient.report(step, "deleted", live);
        }

        private List<? extends HasMetadata> remainingVolumes(Roster.Entry entry) {
            return entry.phase().isReleased()
                    ? dependents
                            .listAllDependents(Key.of(scope.resource()))
                            .filter(each -> each instanceof PersistentVolumeClaim
                                    && entry.volumes()
                                            .contains(each.getMetadata().getUid()))
                            .toList()
                    : List.of();
        }
    }
}
