package io.davit.test.lifecycle;

import io.davit.operator.plan.Role;
import io.davit.operator.plan.Step;
import io.davit.test.fault.FailingTarget;
import io.davit.test.fault.Fault;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Derives a lifecycle from a seed. It consists of episodes: some trouble begins, something changes, the operator's
 * reaction is interrupted, and time passes. Most trouble and most interruptions of a lifecycle concern the same
 * method, because a fault usually needs several things to go wrong in one place.
 */
final class LifecycleGenerator {

    private static final int MIN_EPISODES = 2;
    private static final int MAX_EPISODES = 5;
    private static final int TOUR_PARTS = 3;
    private static final Action SHORT_WAIT = new Action.Wait(Duration.ofSeconds(5));
    private static final Action LONG_WAIT = new Action.Wait(Installation.RESYNC);
    private static final int CHOICES = 60;

    static final List<Fault> FAULTS = List.of(
            Fault.DEATH_BEFORE,
            Fault.DEATH_AFTER,
            Fault.CONFLICT,
            Fault.LOST_ANSWER,
            Fault.LATE_WATCH,
            Fault.EXPIRED_WATCHES,
            Fault.DEATH_BEFORE_CALL,
            Fault.DEATH_AFTER_CALL,
            Fault.LOST_RESULT);

    private static final List<FailingTarget.Outage> OUTAGES = List.of(FailingTarget.Outage.values());

    private final Scenario scenario;
    private final Style style;
    private final Dice dice;
    private final Step focus;
    private final List<Event> events = new ArrayList<>();

    /** The factor for the weights of what only a harsh scenario has. */
    private final int harsh;

    /** The same for what needs a target. */
    private final int target;

    private int spec;

    private LifecycleGenerator(Scenario scenario, long seed, Style style) {
        this.scenario = scenario;
        this.dice = new Dice(seed);
        this.harsh = scenario.harsh() ? 1 : 0;
        this.target = scenario.hasTarget() ? 1 : 0;
        this.focus = anyMethod();
        this.style = style;
        this.spec = style == Style.TOUR ? 0 : dice.below(scenario.specs().size());
    }

    static Lifecycle generate(Scenario scenario, long seed, Style style) {
        return new LifecycleGenerator(scenario, seed, style).generate(seed);
    }

    private Lifecycle generate(long seed) {
        int firstSpec = spec;
        // The seeds take turns with the faults of the installation, so that a few of them have all.
        if (dice.percent(80)) {
            events.add(new Event(
                    new Action.Inject(FAULTS.get(Math.floorMod(seed, FAULTS.size()))),
                    new Event.BeforeWrite(dice.percent(70) ? 1 : 2 + dice.below(6))));
        } else {
            addInterruptions();
        }
        if (style == Style.FLEET || (style == Style.RANDOM && dice.percent(20 * harsh))) {
            events.add(Event.whenIdle(new Action.AddNeighbors(dice.below(CHOICES))));
        }
        events.add(Event.whenIdle(new Action.Wait(Duration.ofSeconds(5))));
        if (scenario.hasTarget()) {
            events.add(Event.whenIdle(new Action.CopyDependent(Action.CopyDependent.IN_TARGET)));
            if (seed % 2 == 0) {
                events.add(Event.whenIdle(new Action.Rest()));
                events.add(Event.whenIdle(new Action.AddInstallation(seed % 4 == 0)));
            }
            addTargetOutage(seed);
            addMove(seed);
        }
        List<Situation> situations = List.of(Situation.values());
        switch (style) {
            case RANDOM -> add(dice.oneOf(situations), dice.below(CHOICES));
            case TOUR ->
                situations.stream()
                        .filter(each -> (each.ordinal() - seed) % TOUR_PARTS == 0)
                        .forEach(each -> {
                            add(each, seed / (TOUR_PARTS + 1));
                            events.add(Event.whenIdle(new Action.Rest()));
                        });
            case FLEET -> addRollout();
        }
        int count = style == Style.TOUR ? 1 : MIN_EPISODES + dice.below(MAX_EPISODES - MIN_EPISODES + 1);
        for (int episodes = count; episodes > 0; episodes--) {
            addEpisode(episodes == 1);
        }
        if (scenario.hasTarget() && seed % 5 < 2) {
            events.add(Event.whenIdle(failTarget()));
            events.add(Event.whenIdle(new Action.Delete()));
            events.add(Event.whenIdle(new Action.Wait(Duration.ofSeconds(5))));
        }
        return new Lifecycle(seed, firstSpec, List.copyOf(events));
    }

    private void add(Situation situation, long turn) {
        events.addAll(situation.events(
                scenario, new Action.Edit((spec + 1) % scenario.specs().size()), turn));
    }

    /** The seeds take turns with the outages, which begin before a change, amid its writes, or while nothing happens. */
    private void addTargetOutage(long seed) {
        Action failure = new Action.FailTarget(OUTAGES.get(Math.floorMod(seed, OUTAGES.size())), true);
        events.addAll(
                switch (Math.floorMod(seed, 3)) {
                    case 0 -> List.of(Event.whenIdle(failure), Event.whenIdle(change()));
                    case 1 ->
                        List.of(Event.whenIdle(edit()), new Event(failure, new Event.BeforeWrite(1 + dice.below(3))));
                    default -> List.of(Event.whenIdle(failure));
                });
        events.add(Event.whenIdle(new Action.Wait(dice.percent(75) ? Duration.ofSeconds(5) : Installation.RESYNC)));
        if (dice.percent(60)) {
            events.add(Event.whenIdle(change()));
        }
        events.add(Event.whenIdle(dice.percent(70) ? new Action.Rest() : new Action.Recover()));
    }

    /** The seeds take turns with what follows the selection of the other target. */
    private void addMove(long seed) {
        Action select = new Action.SelectTarget();
        Action confirm = new Action.ConfirmMove();
        Action rest = new Action.Rest();
        addWhenIdle(rest, select, SHORT_WAIT);
        switch (Math.floorMod(seed + (seed - 1) / OUTAGES.size(), 4)) {
            case 0 -> {
                addInterrupted(confirm);
                addWhenIdle(rest, select, rest, select, new Action.RepeatConfirmation(), SHORT_WAIT);
            }
            case 1 -> {
                addWhenIdle(
                        confirm,
                        dice.percent(70) ? rest : SHORT_WAIT,
                        new Action.RestoreBeforeMove(dice.percent(50)),
                        SHORT_WAIT);
                if (dice.percent(50)) {
                    addWhenIdle(select, SHORT_WAIT);
                }
                addInterrupted(confirm);
            }
            case 2 ->
                addWhenIdle(
                        new Action.FailTarget(dice.oneOf(OUTAGES), false),
                        SHORT_WAIT,
                        confirm,
                        SHORT_WAIT,
                        new Action.AbandonTarget(),
                        SHORT_WAIT,
                        new Action.Recover(),
                        SHORT_WAIT);
            default -> {
                addWhenIdle(change());
                addInterrupted(confirm);
                addWhenIdle(dice.percent(50) ? new Action.Restore(dice.percent(50)) : change(), SHORT_WAIT);
            }
        }
        if (dice.percent(70)) {
            addWhenIdle(rest);
        }
    }

    private void addInterrupted(Action action) {
        addWhenIdle(action);
        addInterruptions();
    }

    private void addWhenIdle(Action... actions) {
        Stream.of(actions).map(Event::whenIdle).forEach(events::add);
    }

    private Action failTarget() {
        return new Action.FailTarget(dice.oneOf(OUTAGES), dice.percent(75));
    }

    /** The first wait lets a turn begin, and the second lets it end or fail. */
    private void addRollout() {
        if (dice.percent(10)) {
            events.add(Event.whenIdle(new Action.SteerRollout(false)));
        }
        if (dice.percent(30)) {
            events.add(Event.whenIdle(dice.<Action>choice()
                    .add(2, Action.RenewSecret::new)
                    .addAny(2, scenario.mistakes(), Action.Mistake::new)
                    .roll()));
        }
        events.add(Event.whenIdle(
                new Action.InstallRelease(dice.percent(65) ? scenario.releases().size() - 1 : 1)));
        for (int waits = dice.oneOf(List.of(0, 1, 2, 2)); waits > 0; waits--) {
            if (dice.percent(25)) {
                addInterruptions();
            }
            addRolloutEvent();
            events.add(Event.whenIdle(LONG_WAIT));
        }
        addRolloutEvent();
    }

    /** The owner acts before the first turn, or during one of the next. */
    private void addRolloutEvent() {
        if (dice.percent(40)) {
            for (int minutes = dice.below(4); minutes > 0; minutes--) {
                events.add(Event.whenIdle(new Action.Wait(Duration.ofMinutes(1))));
            }
            events.add(Event.whenIdle(dice.<Action>choice()
                    .add(2, Action.Replace::new)
                    .add(1, this::edit)
                    .addAny(3, scenario.mistakes(), Action.Mistake::new)
                    .roll()));
        }
    }

    private void addEpisode(boolean last) {
        if (dice.percent(50)) {
            addTrouble(trouble());
        }
        if (dice.percent(style == Style.FLEET ? 70 : 30)) {
            events.add(Event.whenIdle(routine()));
        }
        events.add(Event.whenIdle(last && dice.percent(15) ? new Action.Delete() : change()));
        if (dice.percent(60)) {
            addInterruptions();
        }
        if (dice.percent(70)) {
            events.add(
                    Event.whenIdle(new Action.Wait(dice.percent(75) ? Duration.ofSeconds(5) : Duration.ofMinutes(11))));
        }
        if (dice.percent(style == Style.FLEET ? 10 : 35)) {
            events.add(Event.whenIdle(new Action.Recover()));
        }
    }

    /** A task that is not requested is not called, so it could not wait. */
    private void addTrouble(Action trouble) {
        events.add(Event.whenIdle(trouble));
        if (trouble instanceof Action.Outage outage) {
            scenario.findStep(outage.method())
                    .flatMap(Scenario::annotationOf)
                    .ifPresent(annotation -> events.add(Event.whenIdle(new Action.RequestTask(annotation))));
        }
    }

    private Action trouble() {
        return dice.<Action>choice()
                .add(12, () -> outage(method()))
                .addAny(
                        3,
                        scenario.plan().steps().stream()
                                .filter(step -> step.role() == Role.TASK
                                        || step.timeout().isPresent())
                                .toList(),
                        step -> new Action.Hang(step.name()))
                .add(harsh, Action.LoseLease::new)
                .add(12 * target, this::failTarget)
                .add(2, Action.StopOperator::new)
                .add(2, Action.Pause::new)
                .add(scenario.plan().selector().equals(Scenario.SELECTOR) ? 4 : 0, Action.Unselect::new)
                .add(
                        6,
                        () -> new Action.DamagePod(
                                dice.percent(70) ? Action.Damage.UNHEALTHY : Action.Damage.DRAINED,
                                dice.below(CHOICES)))
                .addAny(style == Style.FLEET ? 8 : 3, scenario.disturbances(), Action.Disturb::new)
                .roll();
    }

    /** A task that keeps failing has failed for good, so it only waits. */
    private Action outage(Step method) {
        return new Action.Outage(method.name(), method.role() == Role.TASK || dice.percent(60));
    }

    /** What machines do all day. */
    private Action routine() {
        return dice.<Action>choice()
                .add(2, Action.Relabel::new)
                .add(2, Action.Reapply::new)
                .add(style == Style.FLEET ? 2 : 0, () -> new Action.SteerRollout(dice.percent(50)))
                .add(3 * harsh, Action.RenewSecret::new)
                .add(2 * harsh, () -> new Action.CopyDependent(dice.below(CHOICES)))
                .roll();
    }

    private Action change() {
        int members = scenario.plan().has(Role.GUARD) ? 1 : 0;
        return dice.<Action>choice()
                .add(16, this::edit)
                .addAny(9, scenario.mistakes(), Action.Mistake::new)
                .add(2, Action.Revert::new)
                .add(3 + 4 * target, Action.Replace::new)
                .add(3, Action.Recreate::new)
                .add(6 * target, Action.SelectTarget::new)
                .add(6 * target, Action.ConfirmMove::new)
                .add(3 * target, () -> new Action.RestoreBeforeMove(dice.percent(50)))
                .add(5, () -> new Action.Restore(dice.percent(50)))
                .add(3, () -> new Action.DeleteDependent(dice.below(CHOICES)))
                .add(5 * members, () -> new Action.RequestDisruption(dice.percent(70), dice.below(CHOICES)))
                .addAny(3, scenario.taskAnnotations(), Action.RequestTask::new)
                .add(
                        10,
                        () -> new Action.DamagePod(
                                dice.oneOf(List.of(
                                        Action.Damage.DELETED,
                                        Action.Damage.EVICTED_BY_KUBELET,
                                        Action.Damage.VOLUME_LOST,
                                        Action.Damage.VOLUME_LOST)),
                                dice.below(CHOICES)))
                .add(2, Action.RestartOperator::new)
                .add(4 * harsh, Action.SwitchLeader::new)
                .add(
                        3 * scenario.releases().size(),
                        () -> new Action.InstallRelease(
                                dice.below(scenario.releases().size())))
                .roll();
    }

    private Action edit() {
        int count = scenario.specs().size();
        spec = (spec + 1 + dice.below(Math.max(1, count - 1))) % count;
        return new Action.Edit(spec);
    }

    private void addInterruptions() {
        do {
            if (dice.percent(65)) {
                addInterruptedCall(method());
            } else {
                Action action = dice.percent(70) ? new Action.Inject(dice.oneOf(FAULTS)) : concurrentWrite();
                events.add(new Event(action, new Event.BeforeWrite(1 + dice.below(dice.percent(60) ? 3 : 10))));
            }
        } while (dice.percent(35));
    }

    private void addInterruptedCall(Step method) {
        int nth = dice.percent(75) ? 1 : 2 + dice.below(3);
        Action action = dice.<Action>choice()
                .add(12, this::concurrentWrite)
                .add(harsh, Action.LoseLease::new)
                .add(
                        (method.role() == Role.GUARD ? 5 : 1) * harsh,
                        () -> new Action.DamagePod(
                                dice.percent(50) ? Action.Damage.DRAINED : Action.Damage.EVICTED_BY_KUBELET,
                                dice.below(CHOICES)))
                .roll();
        events.add(new Event(action, new Event.DuringCall(method.name(), nth)));
        if (dice.percent(55)) {
            boolean waits = method.role() == Role.TASK || dice.percent(70);
            events.add(new Event(new Action.FailCall(waits), new Event.DuringCall(method.name(), 1)));
        }
    }

    private Action concurrentWrite() {
        return dice.<Action>choice()
                .add(5, Action.Revert::new)
                .add(3, this::edit)
                .add(3, Action.Stamp::new)
                .add(5 * target, this::failTarget)
                .addAny(1, scenario.mistakes(), Action.Mistake::new)
                .addAny(1, scenario.taskAnnotations(), Action.RequestTask::new)
                .roll();
    }

    private Step method() {
        return dice.percent(70) ? focus : anyMethod();
    }

    /** Prefers the methods that talk to other systems. */
    private Step anyMethod() {
        Dice.Choice<Step> choice = dice.choice();
        for (Step step : scenario.plan().steps()) {
            int weight = switch (step.role()) {
                case GUARD -> 12;
                case TASK -> 8;
                case OBSERVED -> 6;
                case EXTERNAL -> 3;
                case JOIN -> 2;
                default -> 1;
            };
            choice.add(weight, () -> step);
        }
        return choice.roll();
    }
}
