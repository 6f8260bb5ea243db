package io.davit.operator.runtime.reconcile.disruption;

import io.davit.operator.Disruption;
import io.davit.operator.Stalled;
import io.davit.operator.Waiting;
import io.davit.operator.cache.Key;
import io.davit.operator.plan.Role;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.api.UncachedMetadataReader;
import io.davit.operator.runtime.reconcile.observation.Observations;
import io.davit.operator.runtime.reconcile.step.CurrentResource;
import io.davit.operator.runtime.reconcile.step.Failure;
import io.davit.operator.runtime.reconcile.step.Gates;
import io.davit.operator.runtime.reconcile.step.Report;
import io.davit.operator.runtime.reconcile.step.StepScope;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** The effects of one reconciliation's {@link Procedure} on the cluster. */
final class ClusterEffects implements ProcedureEffects {
    private final Procedures procedures;
    private final RosterAnnotation rosters;
    private final MemberClient client;
    private final Membership membership;
    private final Map<Step, MemberGroup> groups;
    private final CurrentResource resource;
    private final StepScope scope;
    private final Observations observations;

    ClusterEffects(
            Procedures procedures,
            Membership membership,
            Map<Step, MemberGroup> groups,
            CurrentResource resource,
            StepScope scope,
            Observations observations) {
        this.procedures = procedures;
        this.rosters = procedures.rosters();
        this.client = procedures.client();
        this.membership = membership;
        this.groups = groups;
        this.resource = resource;
        this.scope = scope;
        this.observations = observations;
    }

    @Override
    public boolean isCurrent() {
        return groups.values().stream().allMatch(MemberGroup::isCurrent) && isResourceCurrent();
    }

    /** A member that was down is deleted only if it is unchanged. */
    @Override
    public boolean isStillPermitted(Offer offer) {
        return (!offer.lowersAvailability()
                        || groups.values().stream().allMatch(group -> haveOthersKeptTheirHealth(group, offer.member())))
                && isResourceCurrent();
    }

    private boolean haveOthersKeptTheirHealth(MemberGroup group, Member disrupted) {
        return client.haveKeptTheirHealth(
                group.labelSelector(),
                group.members().stream()
                        .filter(each -> each.health() == Member.Health.READY
                                && !each.id().equals(disrupted.id()))
                        .<HasMetadata>flatMap(each -> group.find(each).stream())
                        .toList());
    }

    private boolean isResourceCurrent() {
        ObjectMeta own = resource.get().getMetadata();
        return UncachedMetadataReader.fetch(client.api(), Kind.of(resource.get()), own.getNamespace(), own.getName())
                .filter(live -> live.getResourceVersion().equals(own.getResourceVersion()))
                .isPresent();
    }

    @Override
    public void store(Roster roster) {
        procedures.store(resource, roster);
    }

    @Override
    public void storeDeferral(Roster roster) {
        MemberMemory memory = membership.memory();
        memory.setPendingDeferral(new MemberMemory.Deferral(rosters.text(resource.get()), roster));
        store(roster);
        memory.setPendingDeferral(null);
    }

    @Override
    public boolean acquireSlot() {
        return procedures.slots().tryReserve(Key.of(resource.get()), scope.now());
    }

    @Override
    public Report rehearse(Offer offer) {
        Member member = offer.member();
        try {
            if (offer.type() != Offer.Type.REMOVE && offer.lowersAvailability() && !offer.bypass()) {
                groupOf(member).validateRestart(member);
            }
            if (offer.lowersAvailability() && objectOf(member) instanceof Pod pod) {
                client.rehearseEviction(pod);
            }
            return Report.EMPTY;
        } catch (Stalled e) {
            return Failure.of(scope.resource(), sourceOf(member).name(), e)
                    .report()
                    .and(Procedure.POLL);
        } catch (Waiting | KubernetesClientException e) {
            return Failure.of(scope.resource(), sourceOf(member).name(), e).report();
        }
    }

    @Override
    public Optional<Verdict> findGuardObstacle(Offer offer) {
        observations.refreshInputsOf(methodFor(offer));
        return procedures.guards().findObstacle(methodFor(offer), scope, gatesFor(offer));
    }

    @Override
    public Verdict consult(Offer offer, boolean othersEligible) {
        return procedures
                .guards()
                .call(
                        methodFor(offer),
                        objectOf(offer.member()),
                        new Disruption(offer.isRemoval(), othersEligible),
                        scope,
                        gatesFor(offer),
                        observations);
    }

    @Override
    public Instant recordDeferred(List<Offer> offers) {
        return membership.memory().recordDeferred(offers, scope.now());
    }

    private Step methodFor(Offer offer) {
        return procedures
                .plan()
                .findMemberStep(offer.type() == Offer.Type.JOIN ? Role.JOIN : Role.GUARD, sourceOf(offer.member()))
                .orElseThrow();
    }

    /** See {@link Membership#rollBack}. */
    private Gates gatesFor(Offer offer) {
        return offer.mayBeRollback()
                        && membership.isAtSettledRevision(sourceOf(offer.member()), rosters.read(resource.get()))
                ? Gates.WAIVED
                : Gates.ENFORCED;
    }

    @Override
    public List<String> volumesOf(Offer removal) {
        return groupOf(removal.member()).volumesOf(removal).stream()
                .map(claim -> claim.getMetadata().getUid())
                .toList();
    }

    @Override
    public Report disrupt(Offer offer) {
        Member member = offer.member();
        HasMetadata object = objectOf(member);
        boolean requested = offer.type() == Offer.Type.REPLACE
                || rosters.read(resource.get()).entryOf(member).incarnation().equals(member.incarnation());
        if (offer.isRemoval()) {
            groupOf(member).find(member).ifPresent(live -> client.stop(live, member));
        } else {
            groupOf(member).restart(member, requested);
        }
        String reason = offer.isRemoval() ? (offer.type() == Offer.Type.REMOVE ? "Removed" : "Replaced") : "Restarted";
        String cause = offer.type() == Offer.Type.REMOVE
                ? "it is no longer desired"
                : requested ? "an administrator requested it" : "its spec or configuration has changed";
        client.log()
                .recordEvent(
                        scope.resource(), object, reason, cause + (offer.bypass() ? "; its guard was bypassed" : ""));
        // An update that changes no pod causes no watch event.
        return MemberClient.report(sourceOf(member), reason.toLowerCase(Locale.ROOT), object)
                .and(Procedure.POLL);
    }

    @Override
    public Report repair(Member member, Roster.Entry entry) {
        try {
            return groupOf(member).repair(member, entry);
        } catch (Waiting | KubernetesClientException e) {
            return Failure.of(scope.resource(), sourceOf(member).name(), e).report();
        }
    }

    @Override
    public void reportNewVolume(Member member) {
        String name = member.id().name();
        String remedy = member.is(Member.Trait.REPLACEABLE)
                ? "; if it does not recover, run "
                        + rosters.commandsFor(resource.get()).make(Roster.Request.REPLACE, name)
                : "";
        procedures
                .events()
                .rateLimitedBy(scope.resource().getMetadata().getUid() + "/" + name)
                .warning(
                        scope.resource(),
                        "VolumeReplaced",
                        "%s has come back with a new PVC, and is treated as a new member%s".formatted(name, remedy));
    }

    private HasMetadata objectOf(Member member) {
        Class<?> type = procedures
                .plan()
                .findMemberStep(Role.GUARD, sourceOf(member))
                .orElseThrow()
                .memberType();
        HasMetadata live = groupOf(member).find(member).orElse(null);
        return live != null
                ? live
                : client.placeholder(
                        type.asSubclass(HasMetadata.class), member.id().key());
    }

    private Step sourceOf(Member member) {
        return groups.keySet().stream()
                .filter(step ->
                        RosterAnnotation.groupOf(step).equals(member.id().group()))
                .findFirst()
                .orElseThrow();
    }

    private MemberGroup groupOf(Member member) {
        return Objects.requireNonNull(groups.get(sourceOf(member)));
    }
}
