package io.davit.test.lifecycle;

import io.davit.operator.plan.Input;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Role;
import io.davit.operator.plan.Step;
import io.davit.test.lifecycle.Violation.Promise;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks that a resource which was ready keeps being looked after while the API server rejects one of its objects. */
final class RejectedEditCheck {

    private final OperatorPlan plan;
    private final Installation installation;
    private final Journal journal;
    private final Map<String, Step> groupsByMember = new TreeMap<>();
    private final Set<List<String>> images;

    /** Notes the members. Call it before the edit. */
    RejectedEditCheck(OperatorPlan plan, Installation installation, Journal journal) {
        this.plan = plan;
        this.installation = installation;
        this.journal = journal;
        this.images =
                installation.state().all(Pod.class).map(StoredObject::images).collect(Collectors.toSet());
        NamespaceState state = installation.state();
        state.all(Pod.class).forEach(pod -> state.groupOf(pod).ifPresent(group -> groupsByMember.put(pod.id(), group)));
    }

    /** Returns whether the check still applies after an action. What is lost meanwhile may need the rejected object. */
    static boolean tolerates(Action action) {
        return switch (action) {
            case Action.DamagePod damage -> damage.damage() != Action.Damage.VOLUME_LOST;
            case Action.RenewSecret ignored -> false;
            case Action.Edit ignored -> false;
            case Action.Mistake ignored -> false;
            case Action.Revert ignored -> false;
            case Action.Rest ignored -> false;
            case Action.Restore ignored -> false;
            case Action.SelectTarget ignored -> false;
            case Action.RestoreBeforeMove ignored -> false;
            case Action.InstallRelease ignored -> false;
            case Action.Replace ignored -> false;
            case Action.DeleteDependent ignored -> false;
            case Action.RequestDisruption ignored -> false;
            default -> true;
        };
    }

    /** Does nothing if the mistake is of another sort. */
    void run() {
        installation.proceed();
        int start = journal.facts().size();

        Set<String> rejected = installation.problems().stream()
                .filter(problem -> problem.reason().equals("Invalid"))
                .flatMap(problem -> Stream.ofNullable(problem.method()))
                .filter(method -> plan.steps(Role.DESIRED).map(Step::name).anyMatch(method::equals))
                .collect(Collectors.toSet());
        boolean reachedPods = installation
                .state()
                .all(Pod.class)
                .anyMatch(pod -> !pod.isReady() && !pod.hasFinished() && !images.contains(pod.images()));
        if (!rejected.isEmpty() && !reachedPods) {
            installation.advanceClock(Installation.RESYNC);
            installation.require(
                    Promise.REPAIRS,
                    () -> findStoppedFailover(start, rejected)
                            .or(() -> findStoppedRepair(rejected))
                            .map(detail -> detail + "\n" + installation.describeUnrest()));
        }
    }

    /** An external method that acts on an observation must be called again, at the latest by its resync. */
    private Optional<String> findStoppedFailover(int start, Set<String> rejected) {
        Set<Step> called = journal.facts().stream()
                .skip(start)
                .flatMap(fact -> fact instanceof Journal.Call call ? Stream.of(call.method()) : Stream.empty())
                .collect(Collectors.toSet());
        return plan.steps(Role.EXTERNAL)
                .filter(step -> plan.actsOnObservation(step) && !step.runsInBackground() && needsNoProgress(step))
                .filter(step -> !called.contains(step) && !followsRejectedDecision(step, rejected))
                .filter(step -> !takesOnlyLostObjects(step, rejected))
                .findFirst()
                .map(step -> step.name() + " is no longer called");
    }

    /** A step of a failover must not overtake the object that publishes it, such as the Service for the primary. */
    private boolean followsRejectedDecision(Step step, Set<String> rejected) {
        return step.inputStepNames()
                .map(plan::step)
                .filter(plan::actsOnObservation)
                .anyMatch(source -> rejected.contains(source.name()) || followsRejectedDecision(source, rejected));
    }

    /** If none of a rejected method's objects is left, its result is unknown, and an empty list would be a guess. */
    private boolean takesOnlyLostObjects(Step step, Set<String> rejected) {
        NamespaceState state = installation.state();
        return step.inputStepNames()
                .map(plan::step)
                .anyMatch(source -> takesOnlyLostObjects(source, rejected)
                        || (rejected.contains(source.name())
                                && state.all().map(state::methodOf).noneMatch(Optional.of(source)::equals)));
    }

    /** A pod that a method returns cannot be created again if it is the rejected object. */
    private Optional<String> findStoppedRepair(Set<String> rejected) {
        NamespaceState state = installation.state();
        return groupsByMember.entrySet().stream()
                .filter(member -> plan.guardsPodsOf(member.getValue())
                        || (!rejected.contains(member.getValue().name()) && needsNoProgress(member.getValue())))
                .map(Map.Entry::getKey)
                .filter(member ->
                        state.find(member).filter(StoredObject::isReady).isEmpty())
                .findFirst()
                .map(member -> member + " is not repaired");
    }

    /** Returns whether a method waits for nothing that the rejected edit may hold up: readiness, a task or a Job. */
    private boolean needsNoProgress(Step step) {
        return step.role() != Role.TASK
                && !(step.role() == Role.DESIRED && step.kinds().contains(Job.class))
                && step.inputs().stream()
                        .allMatch(input -> !(input instanceof Input.Result result)
                                || (!result.requiresReady() && needsNoProgress(plan.step(result.stepName()))));
    }
}
