package io.davit.test.lifecycle;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.operator.plan.ExternalPlan;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Role;
import io.davit.operator.plan.Step;
import io.davit.test.fault.Fault;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A coincidence that puts a guarantee to the test, and that chance would seldom bring about. It begins with a resource
 * at rest. The order is such that every third one makes a similar amount of work.
 */
enum Situation {
    RESTART_BESIDE_FAILED_MEMBER,
    FAILURE_DURING_GUARD,
    RESTART_DURING_TASK,
    SECOND_THOUGHTS,
    LOST_VOLUME,
    UNKNOWN_INPUTS,
    FAILURE_DURING_REJECTED_EDIT,
    UNSEEN_DELETIONS,
    FAILURE_DURING_BAD_EDIT,
    REPLACEMENT,
    EDIT_WITHOUT_LEASE,
    FORMER_LEADER,
    EVERY_SPEC,
    ADMINISTRATION,
    BUSY_INPUT,
    SAVED_COPY;

    private static final Event PAUSE = Event.whenIdle(new Action.Wait(Duration.ofSeconds(5)));
    private static final Event RESTART = Event.whenIdle(new Action.RequestDisruption(false, 0));
    private static final Action EVICTION = damage(Action.Damage.EVICTED_BY_KUBELET);
    private static final Event FAILING_PROBES = Event.whenIdle(damage(Action.Damage.UNHEALTHY));

    /**
     * Returns no events if the operator lacks what the situation is about.
     *
     * @param edit leads to another spec
     * @param turn selects among variants
     */
    List<Event> events(Scenario scenario, Action.Edit edit, long turn) {
        OperatorPlan plan = scenario.plan();
        List<ObjectNode> mistakes = scenario.mistakes();
        boolean members = plan.has(Role.GUARD);
        Step guard = plan.steps(Role.GUARD).findFirst().orElse(plan.steps().getFirst());
        return switch (this) {
            case RESTART_BESIDE_FAILED_MEMBER -> members ? List.of(FAILING_PROBES, PAUSE, RESTART, PAUSE) : List.of();
            case FAILURE_DURING_GUARD ->
                members && scenario.harsh() ? List.of(RESTART, during(guard, EVICTION)) : List.of();
            case RESTART_DURING_TASK ->
                plan.steps(Role.TASK)
                        .flatMap(task -> Scenario.annotationOf(task).stream()
                                .flatMap(annotation -> Stream.of(
                                        Event.whenIdle(new Action.Outage(task.name(), true)),
                                        Event.whenIdle(new Action.RequestTask(annotation)),
                                        RESTART,
                                        PAUSE,
                                        Event.whenIdle(
                                                new Action.Edit(scenario.specs().size() / 2)),
                                        PAUSE,
                                        Event.whenIdle(new Action.Rest()),
                                        Event.whenIdle(new Action.Edit(0)),
                                        Event.whenIdle(new Action.Rest()))))
                        .toList();
            case SECOND_THOUGHTS ->
                List.of(
                        Event.whenIdle(edit),
                        during(guard, new Action.Revert()),
                        during(guard, new Action.FailCall(true)),
                        PAUSE);
            case LOST_VOLUME -> List.of(Event.whenIdle(damage(Action.Damage.VOLUME_LOST)));
            case UNKNOWN_INPUTS ->
                plan.steps().stream()
                        .filter(step -> plan.steps().stream()
                                        .flatMap(Step::inputStepNames)
                                        .anyMatch(step.name()::equals)
                                && step.role() != Role.TASK)
                        .<Action>flatMap(step -> Stream.of(
                                step.timeout().isPresent() && turn % 2 == 1
                                        ? new Action.Hang(step.name())
                                        : new Action.Outage(step.name(), false),
                                new Action.Stamp(),
                                new Action.Recover()))
                        .map(Event::whenIdle)
                        .toList();
            case FAILURE_DURING_REJECTED_EDIT ->
                mistakes.reversed().stream()
                        .limit(2)
                        .flatMap(mistake -> Stream.of(new Action.Rest(), new Action.Mistake(mistake), EVICTION))
                        .map(Event::whenIdle)
                        .toList();
            case UNSEEN_DELETIONS ->
                List.of(
                        Event.whenIdle(new Action.DeleteDependent(0)),
                        new Event(new Action.Inject(Fault.EXPIRED_WATCHES), new Event.BeforeWrite(1)),
                        during(
                                plan.steps(Role.DESIRED).reduce(guard, (first, last) -> last),
                                new Action.DeleteDependent(1)));
            case FAILURE_DURING_BAD_EDIT ->
                mistakes.isEmpty()
                        ? List.of()
                        : List.of(
                                Event.whenIdle(new Action.Mistake(mistakes.getFirst())), PAUSE, FAILING_PROBES, PAUSE);
            case REPLACEMENT -> members ? List.of(Event.whenIdle(new Action.RequestDisruption(true, 0))) : List.of();
            case EDIT_WITHOUT_LEASE ->
                scenario.harsh()
                        ? List.of(
                                Event.whenIdle(new Action.CopyDependent(0)),
                                Event.whenIdle(edit),
                                new Event(new Action.LoseLease(), new Event.BeforeWrite(1)))
                        : List.of();
            case FORMER_LEADER ->
                mistakes.reversed().stream()
                        .skip(1)
                        .limit(scenario.harsh() ? 1 : 0)
                        .flatMap(mistake -> Stream.of(
                                new Action.Edit(0),
                                new Action.Rest(),
                                new Action.SwitchLeader(),
                                new Action.Edit(scenario.specs().size() / 2),
                                new Action.Rest(),
                                new Action.Mistake(mistake),
                                new Action.SwitchLeader(),
                                PAUSE.action()))
                        .map(Event::whenIdle)
                        .toList();
            case EVERY_SPEC ->
                IntStream.range(0, scenario.specs().size())
                        .boxed()
                        .flatMap(spec -> Stream.of(
                                Event.whenIdle(new Action.Edit(spec)),
                                new Event(new Action.Inject(Fault.LOST_RESULT), new Event.BeforeWrite(1)),
                                PAUSE,
                                Event.whenIdle(new Action.Rest())))
                        .toList();
            case BUSY_INPUT ->
                scenario.findBusyObject().stream()
                        .map(any -> Event.whenIdle(new Action.ChangeOften()))
                        .toList();
            case SAVED_COPY ->
                scenario.harsh() && new ExternalPlan(plan).logsCleanups()
                        ? List.of(Event.whenIdle(new Action.Rest()), Event.whenIdle(new Action.ApplySavedCopy()), PAUSE)
                        : List.of();
            case ADMINISTRATION -> {
                List<Action> actions = List.of(
                        new Action.Replace(),
                        new Action.Recreate(),
                        new Action.Pause(),
                        new Action.StopOperator(),
                        new Action.Restore(true),
                        new Action.Restore(false),
                        new Action.RestartOperator(),
                        new Action.ForbidTenant());
                yield Stream.of(
                                new Action.Unselect(),
                                new Action.Recover(),
                                actions.get(Math.floorMod(turn, actions.size())),
                                edit)
                        .map(Event::whenIdle)
                        .toList();
            }
        };
    }

    private static Action damage(Action.Damage damage) {
        return new Action.DamagePod(damage, Action.DamagePod.LAST_MEMBER);
    }

    private static Event during(Step method, Action action) {
        return new Event(action, new Event.DuringCall(method.name(), 1));
    }
}
