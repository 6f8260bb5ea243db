package io.davit.test.lifecycle;

import io.davit.test.fault.FailingTarget;
import io.davit.test.fault.Fault;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Counts what has really happened in lifecycles, as opposed to what was planned. */
public final class Coverage {

    /** The decisions of the planners, as far as the calls and the Events of the operator show them. */
    private static final List<String> DECISIONS = List.of(
            "GUARD RETURNED for a restart",
            "GUARD RETURNED for a removal",
            "GUARD WAITING for a restart",
            "GUARD WAITING for a removal",
            "JOIN RETURNED",
            "TASK RETURNED",
            "TASK WAITING",
            "EXTERNAL RETURNED",
            "CLEANUP RETURNED",
            "CHECK STALLED",
            "Event Deleted",
            "Event Restarted",
            "Event Removed",
            "Event Replaced",
            "Event VolumeReplaced",
            "Event UpdatePending",
            "Event UpdateStarted");

    /** The decisions to wait, which only the messages of the conditions show. */
    private static final List<String> WAITS = List.of(
            "is not ready",
            "is not ready with the new revision",
            "a task or an external call is running",
            "The rollout has halted",
            "the edit waits for a pending update",
            "keep running until those in",
            "but has objects in");

    private static final String WITH_TARGET = "Lifecycles with objects in a target";

    private static final String FOREIGN_WRITE = "Writes to the objects of a second installation";

    private final Map<String, Integer> counts = new TreeMap<>();

    /** Expects every action, fault and decision. */
    public Coverage() {
        Stream.of(Action.class.getPermittedSubclasses())
                .filter(type -> !List.of(Action.Inject.class, Action.DamagePod.class, Action.FailTarget.class)
                        .contains(type))
                .forEach(type -> expect(type.getSimpleName()));
        LifecycleGenerator.FAULTS.forEach(fault -> expect(nameOf(new Action.Inject(fault))));
        Stream.of(Action.Damage.values()).forEach(damage -> expect(nameOf(new Action.DamagePod(damage, 0))));
        Stream.of(FailingTarget.Outage.values()).forEach(outage -> expect(nameOf(new Action.FailTarget(outage, true))));
        expect(WITH_TARGET);
        expect(FOREIGN_WRITE);
        DECISIONS.forEach(this::expect);
        WAITS.forEach(this::expect);
    }

    public void expect(String name) {
        counts.putIfAbsent(name, 0);
    }

    public void count(String name) {
        counts.merge(name, 1, Integer::sum);
    }

    /** Returns what is expected and has never occurred. */
    public List<String> missing() {
        return counts.entrySet().stream()
                .filter(count -> count.getValue() == 0)
                .map(Map.Entry::getKey)
                .toList();
    }

    void count(Journal journal) {
        if (journal.facts().stream()
                .anyMatch(fact -> fact instanceof Journal.Sent(String request)
                        && request.contains("/namespaces/" + SimulatedTarget.FIRST.prefix()))) {
            count(WITH_TARGET);
        }
        for (Journal.Fact fact : journal.facts()) {
            switch (fact) {
                case Journal.Performed(Action action) -> count(nameOf(action));
                case Journal.Stored write ->
                    write.object()
                            .conditions()
                            .forEach(condition -> WAITS.stream()
                                    .filter(condition.path("message").asText()::contains)
                                    .forEach(this::count));
                case Journal.StoredBySecondInstallation ignored -> count(FOREIGN_WRITE);
                case Journal.Disclosed ignored -> count("Disclosed");
                case Journal.Reported event -> count("Event " + event.reason());
                case Journal.CallEnded(Journal.Call call, Journal.Outcome outcome) ->
                    count(call.method().role() + " " + outcome + purposeOf(call));
                default -> {}
            }
        }
    }

    private static String purposeOf(Journal.Call call) {
        if (call.disruption() == null) {
            return "";
        }
        return call.disruption().isRemoval() ? " for a removal" : " for a restart";
    }

    static String nameOf(Action action) {
        return switch (action) {
            case Action.Inject(Fault fault) -> "Inject " + fault;
            case Action.DamagePod pod -> "DamagePod " + pod.damage();
            case Action.FailTarget target -> "FailTarget " + target.outage();
            default -> action.getClass().getSimpleName();
        };
    }

    @Override
    public String toString() {
        return counts.toString();
    }
}
