package io.davit.operator.runtime.reconcile.disruption;

import io.davit.operator.Disruption;
import io.davit.operator.Waiting;
import io.davit.operator.cache.Key;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Role;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.api.UncachedMetadataReader;
import io.davit.operator.runtime.apply.DeletionLog;
import io.davit.operator.runtime.reconcile.call.BackgroundWork;
import io.davit.operator.runtime.reconcile.call.Call;
import io.davit.operator.runtime.reconcile.observation.Observations;
import io.davit.operator.runtime.reconcile.step.CurrentResource;
import io.davit.operator.runtime.reconcile.step.Failure;
import io.davit.operator.runtime.reconcile.step.Report;
import io.davit.operator.runtime.reconcile.step.StepScope;
import io.davit.operator.runtime.status.Problem;
import io.davit.operator.runtime.status.Problem.Severity;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;

/** Runs the {@link Procedure}s of one operator against the cluster. */
public record Procedures(
        OperatorPlan plan,
        RosterAnnotation rosters,
        DisruptionSlots slots,
        Guards guards,
        MemberClient client,
        DeletionLog log,
        BackgroundWork calls) {

    /**
     * Takes the next step for a resource's members, if there is one.
     *
     * @param taskActive whether a task is running or about to start
     */
    public Report run(
            Membership membership,
            CurrentResource resource,
            StepScope scope,
            Observations observations,
            boolean taskActive) {
        if (membership.groups().isEmpty()) {
            return Report.EMPTY;
        }
        Key key = Key.of(resource.get());
        Roster roster = rosters.read(resource.get());
        List<Member> members = membership.snapshot(roster);
        boolean busy = taskActive
                || calls.activeCallsFor(key)
                        .map(Call::step)
                        .anyMatch(step -> step.role().hasSideEffects()
                                && (step.role() != Role.EXTERNAL
                                        || (plan.dependsOnObservation(step)
                                                && !step.externalAnnotation().endless())));
        String command = RosterAnnotation.annotateCommand(resource.get());
        try {
            return new Procedure(
                            roster,
                            members,
                            new Effects(membership.groups(), resource, scope, observations),
                            command,
                            scope.now())
                    .run(busy)
                    .and(checkRequests(roster, members, command));
        } finally {
            slots.endReservation(key);
        }
    }

    private static Report checkRequests(Roster roster, List<Member> members, String command) {
        Report report = Report.EMPTY;
        for (Roster.Request request : new TreeSet<>(roster.requests().keySet())) {
            boolean podsOnly = request == Roster.Request.REPLACE;
            if (members.stream()
                    .noneMatch(each ->
                            roster.isRequested(request, each) && (!podsOnly || each.is(Member.Trait.REPLACEABLE)))) {
                report = report.and(Report.of(new Problem(
                        null,
                        Severity.WAITING,
                        "UnknownMember",
                        "'%s' is not a member%s; run %s %s-"
                                .formatted(
                                        roster.requests().get(request),
                                        podsOnly ? " pod" : "",
                                        command,
                                        request.annotation))));
            }
        }
        return report;
    }

    private final class Effects implements ProcedureEffects {
        private final Map<Step, MemberGroup> groups;
        private final CurrentResource resource;
        private final StepScope scope;
        private final Observations observations;

        Effects(Map<Step, MemberGroup> groups, CurrentResource resource, StepScope scope, Observations observations) {
            this.groups = groups;
            this.resource = resource;
            this.scope = scope;
            this.observations = observations;
        }

        @Override
        public boolean isCurrent() {
            ObjectMeta own = resource.get().getMetadata();
            return groups.values().stream().allMatch(MemberGroup::isCurrent)
                    && UncachedMetadataReader.fetch(
                                    client.api(), Kind.of(resource.get()), own.getNamespace(), own.getName())
                            .filter(live -> live.getResourceVersion().equals(own.getResourceVersion()))
                            .isPresent();
        }

        @Override
        public void store(Roster roster) {
            resource.wrote(rosters.write(resource.get(), roster));
        }

        @Override
        public boolean acquireSlot() {
            return slots.tryReserve(Key.of(resource.get()), scope.now());
        }

        @Override
        public Report rehearse(Offer offer) {
            Member member = offer.member();
            try {
                if (offer.type() != Offer.Type.REMOVE && offer.lowersAvailability() && !offer.bypass()) {
                    groupOf(member).validateRestart(member);
                }
                if (offer.lowersAvailability() && objectOf(member) instanceof Pod pod) {
                    client.evict(pod, true);
                }
                return Report.EMPTY;
            } catch (Waiting | KubernetesClientException e) {
                return Failure.of(scope.resource(), sourceOf(member).name(), e).report();
            }
        }

        @Override
        public Verdict consult(Offer offer, boolean othersEligible) {
            Step method = plan.findMemberStep(
                            offer.type() == Offer.Type.JOIN ? Role.JOIN : Role.GUARD, sourceOf(offer.member()))
                    .orElseThrow();
            return guards.call(
                    method,
                    objectOf(offer.member()),
                    new Disruption(offer.isRemoval(), othersEligible),
                    scope,
                    observations);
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
                    || rosters.read(resource.get())
                            .entryOf(member)
                            .incarnation()
                            .equals(member.incarnation());
            if (offer.isRemoval()) {
                groupOf(member).find(member).ifPresent(live -> client.stop(live, member));
            } else {
                groupOf(member).restart(member, requested);
            }
            String reason =
                    offer.isRemoval() ? (offer.type() == Offer.Type.REMOVE ? "Removed" : "Replaced") : "Restarted";
            String cause = offer.type() == Offer.Type.REMOVE
                    ? "it is no longer desired"
                    : requested ? "an administrator requested it" : "its spec or configuration has changed";
            log.recordEvent(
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

        private HasMetadata objectOf(Member member) {
            Class<?> type = plan.findMemberStep(Role.GUARD, sourceOf(member))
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
}
