package io.davit.operator.runtime.reconcile.disruption;

import io.davit.operator.Events;
import io.davit.operator.cache.Key;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Role;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.reconcile.call.BackgroundWork;
import io.davit.operator.runtime.reconcile.call.Call;
import io.davit.operator.runtime.reconcile.observation.Observations;
import io.davit.operator.runtime.reconcile.step.CurrentResource;
import io.davit.operator.runtime.reconcile.step.Gates;
import io.davit.operator.runtime.reconcile.step.Report;
import io.davit.operator.runtime.reconcile.step.Requeue;
import io.davit.operator.runtime.reconcile.step.StepScope;
import io.davit.operator.runtime.reconcile.step.Waits;
import io.davit.operator.runtime.status.Problem;
import io.davit.operator.runtime.status.Problem.Severity;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs the {@link Procedure}s of one operator against the cluster. */
public record Procedures(
        OperatorPlan plan,
        RosterAnnotation rosters,
        DisruptionSlots slots,
        Guards guards,
        MemberClient client,
        Events events,
        BackgroundWork calls) {

    /** Stores the roster, and reports the requests that have no effect. */
    void store(CurrentResource resource, Roster roster) {
        Requests before = rosters.requestsOf(resource.get());
        Map<Roster.Request, String> foreign = before.pending();
        foreign.keySet().removeAll(rosters.read(resource.get()).requests().keySet());
        rosters.write(resource, roster);
        foreign.keySet()
                .forEach(request -> reportIgnored(
                        resource.get(),
                        request,
                        before,
                        "may be older than a restore or a replacement of this resource"));
        before.repeated()
                .forEach(request -> reportIgnored(resource.get(), request, before, "has had this value before"));
    }

    private void reportIgnored(HasMetadata resource, Roster.Request request, Requests requests, String cause) {
        String member = RequestLog.memberOf(requests.values().getOrDefault(request, ""));
        events.warning(
                resource,
                "RequestIgnored",
                "Ignored the annotation %s, which %s; to make a new request, run %s"
                        .formatted(
                                request.annotation,
                                cause,
                                rosters.commandsFor(resource).make(request, member)));
    }

    /** Completes a {@link ProcedureEffects#storeDeferral} that has failed. Nothing else may precede this. */
    void storePendingDeferral(CurrentResource resource, MemberMemory memory) {
        memory.pendingDeferral()
                .filter(deferral -> deferral.stored().equals(rosters.text(resource.get())))
                .map(deferral -> deferral.roster()
                        .withRequests(rosters.requestsOf(resource.get()).pending()))
                .ifPresent(roster -> rosters.write(resource, roster));
        memory.setPendingDeferral(null);
    }

    Deadlocks findDeadlocks(Membership membership, HasMetadata resource, StepScope scope) {
        Roster roster = rosters.read(resource);
        Waits waits = new Waits(plan, scope);
        return Deadlocks.find(
                plan,
                roster,
                scope.now(),
                method -> waitingSteps(method, membership, roster, scope)
                        .flatMap(step -> waits.of(step).stream())
                        .collect(Collectors.toCollection(LinkedHashSet::new)));
    }

    /** Returns those of a guarded method, its guard and its {@code @Join} method that cannot do their part. */
    private Stream<Step> waitingSteps(Step method, Membership membership, Roster roster, StepScope scope) {
        String group = RosterAnnotation.groupOf(method);
        boolean rollingBack = roster.isDisrupted(group)
                && !roster.hasLeavingMember(group)
                && membership.isAtSettledRevision(method, roster);
        Optional<Step> guard = plan.findMemberStep(Role.GUARD, method)
                .filter(step -> guards.findObstacle(step, scope, rollingBack ? Gates.WAIVED : Gates.ENFORCED)
                        .isPresent());
        Optional<Step> join = plan.findMemberStep(Role.JOIN, method)
                .filter(step -> roster.hasJoiningMember(group)
                        && guards.findObstacle(step, scope, Gates.ENFORCED).isPresent());
        return Stream.of(Optional.of(method).filter(membership::isWaiting), guard, join)
                .flatMap(Optional::stream);
    }

    /** Takes the next step for a resource's members, if there is one. */
    Report run(
            Membership membership,
            CurrentResource resource,
            StepScope scope,
            Observations observations,
            Deadlocks deadlocks,
            boolean taskUnderWay) {
        Key key = Key.of(resource.get());
        Roster roster = rosters.read(resource.get());
        if (!rosters.requestsOf(resource.get()).isRecorded()) {
            store(resource, roster);
        }
        Map<Step, MemberGroup> groups = membership.readAll(scope, roster);
        List<Member> members = groups.values().stream()
                .flatMap(group -> group.members().stream())
                .toList();
        ProcedureEffects effects = new ClusterEffects(this, membership, groups, resource, scope, observations);
        RequestCommands commands = rosters.commandsFor(resource.get());
        try {
            Circumstances circumstances =
                    new Circumstances(taskUnderWay || hasCallOnSystem(key), deadlocks, membership.revisions());
            return new Procedure(roster, members, circumstances, effects, commands, scope.now())
                    .run()
                    .and(checkRequests(roster, members, commands))
                    .and(checkVolumes(roster, members, commands))
                    .and(Requeue.at(
                            Deadlocks.endOfGracePeriod(roster, scope.now()).orElse(null)));
        } finally {
            slots.endReservation(key);
        }
    }

    /** Keeps a resource from becoming ready through the status of a StatefulSet that its pods contradict. */
    Report confirmReadiness(Membership membership, HasMetadata resource, StepScope scope) {
        return membership.readAll(scope, rosters.read(resource)).values().stream()
                        .anyMatch(MemberGroup::hasOutdatedStatus)
                ? Report.of(
                        new Problem(null, Severity.WAITING, Problem.PROGRESSING, "waits for the state of the members"))
                : Report.EMPTY;
    }

    private boolean hasCallOnSystem(Key resource) {
        return calls.activeCallsFor(resource)
                .map(Call::step)
                .anyMatch(step -> step.role().hasSideEffects()
                        && (step.role() != Role.EXTERNAL
                                || (plan.dependsOnObservation(step)
                                        && !step.externalAnnotation().endless())));
    }

    /** Only an administrator can end this, because the pod may hold the last copy of the data. */
    private static Report checkVolumes(Roster roster, List<Member> members, RequestCommands commands) {
        return Report.EMPTY.withProblems(members.stream()
                .filter(each -> each.is(Member.Trait.VOLUME_TERMINATING)
                        && roster.phaseOf(each.id()) instanceof Roster.Phase phase
                        && !phase.isLeaving()
                        && !roster.isRequested(Roster.Request.REPLACE, each))
                .map(each -> new Problem(
                        null,
                        Severity.WAITING,
                        "VolumeTerminating",
                        "%s loses its data at its next restart, because its PVC is being deleted; to replace it now, run %s"
                                .formatted(
                                        each.id().name(),
                                        commands.make(
                                                Roster.Request.REPLACE,
                                                each.id().name()))))
                .toList());
    }

    private static Report checkRequests(Roster roster, List<Member> members, RequestCommands commands) {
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
                        "'%s' is not a member%s; run %s"
                                .formatted(
                                        roster.requests().get(request),
                                        podsOnly ? " pod" : "",
                                        commands.withdraw(request)))));
            }
        }
        return report;
    }
}
