package io.davit.operator.runtime.reconcile.disruption;

import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Role;
import io.davit.operator.plan.Step;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The disruptions that cannot end, because their methods wait for a task or for the members of another method, which in
 * turn wait for the disruption to end. Those may then go ahead.
 *
 * @param awaitedByGroup the methods for which the disrupted members of a group wait
 */
public record Deadlocks(Map<String, Set<Step>> awaitedByGroup) {
    public static final Deadlocks NONE = new Deadlocks(Map.of());

    /** How long a ready member that was disrupted is expected to come back by itself. */
    static final Duration GRACE_PERIOD = Duration.ofMinutes(10);

    /** Returns when the last disruption is overdue; empty if it already is. */
    static Optional<Instant> endOfGracePeriod(Roster roster, Instant now) {
        return Optional.ofNullable(roster.last())
                .map(Roster.LastDisruption::slotSince)
                .map(since -> since.plus(GRACE_PERIOD))
                .filter(now::isBefore);
    }

    /** @param awaited returns the methods for which a guarded method, its guard and its {@code @Join} method wait */
    static Deadlocks find(OperatorPlan plan, Roster roster, Instant now, Function<Step, Set<Step>> awaited) {
        if (!roster.isDisrupted() || endOfGracePeriod(roster, now).isPresent()) {
            return NONE;
        }
        Map<String, Set<Step>> awaitedByGroup = new LinkedHashMap<>();
        for (Step method : plan.steps(Role.DESIRED).filter(plan::isGuarded).toList()) {
            String group = RosterAnnotation.groupOf(method);
            if (roster.isDisrupted(group)) {
                Set<Step> found = new LinkedHashSet<>();
                collect(plan, method, awaited, found);
                awaitedByGroup.put(group, found);
            }
        }
        return new Deadlocks(awaitedByGroup);
    }

    private static void collect(OperatorPlan plan, Step method, Function<Step, Set<Step>> awaited, Set<Step> found) {
        for (Step each : awaited.apply(method)) {
            if (found.add(each) && plan.isGuarded(each)) {
                collect(plan, each, awaited, found);
            }
        }
    }

    public List<Step> awaitedTasks() {
        return awaited().filter(step -> step.role() == Role.TASK).distinct().toList();
    }

    /** Returns whether a disrupted member waits for the procedure of a member in another group. */
    boolean waitsFor(Member.Id disrupted, Member.Id other) {
        return !disrupted.group().equals(other.group())
                && awaitedByGroup.getOrDefault(disrupted.group(), Set.of()).stream()
                        .anyMatch(step -> step.role() == Role.DESIRED
                                && RosterAnnotation.groupOf(step).equals(other.group()));
    }

    private Stream<Step> awaited() {
        return awaitedByGroup.values().stream().flatMap(Set::stream);
    }
}
