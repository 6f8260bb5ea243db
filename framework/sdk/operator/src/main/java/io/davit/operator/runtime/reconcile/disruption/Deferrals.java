package io.davit.operator.runtime.reconcile.disruption;

import io.davit.operator.runtime.reconcile.step.Report;
import io.davit.operator.runtime.reconcile.step.Requeue;
import io.davit.operator.runtime.status.Problem;
import io.davit.operator.runtime.status.Problem.Severity;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Describes the steps that a guard or a {@code @Join} method has declined in one reconciliation. */
final class Deferrals {

    /** A bypass is risky, and most guards permit a step well within this time. */
    private static final Duration BYPASS_ADVICE_DELAY = Duration.ofMinutes(15);

    private static final int MAX_NAMES = 3;

    /** @param message the cause's, with a placeholder for the member's name */
    private record Line(Offer.Type type, @Nullable String method, Severity severity, String reason, String message) {}

    private record Deferred(Offer offer, String cause) {}

    private final Map<Line, List<Deferred>> deferredByLine = new LinkedHashMap<>();

    void add(Offer offer, List<Problem> causes) {
        for (Problem cause : causes) {
            Line line = new Line(
                    offer.type(),
                    cause.method(),
                    cause.severity(),
                    cause.reason(),
                    cause.message().replace(offer.member().id().name(), "*"));
            deferredByLine.computeIfAbsent(line, any -> new ArrayList<>()).add(new Deferred(offer, cause.message()));
        }
    }

    /** Discards them, because another member has taken a step. */
    void clear() {
        deferredByLine.clear();
    }

    List<Offer> offers() {
        return deferredByLine.values().stream()
                .flatMap(List::stream)
                .map(Deferred::offer)
                .distinct()
                .toList();
    }

    /**
     * Reports one problem for all members that wait for the same cause.
     *
     * @param since when the first of the {@link #offers} was first declined
     */
    Report report(Instant since, Instant now, RequestCommands commands) {
        List<Problem> problems = new ArrayList<>();
        deferredByLine.forEach((line, deferred) -> problems.add(new Problem(
                line.method(),
                line.severity(),
                line.reason(),
                describe(
                        deferred.stream().map(Deferred::offer).toList(),
                        deferred.getFirst().cause()))));
        Instant adviceDue = since.plus(BYPASS_ADVICE_DELAY);
        if (problems.isEmpty() || now.isBefore(adviceDue)) {
            return Report.EMPTY.withProblems(problems).and(Requeue.at(problems.isEmpty() ? null : adviceDue));
        }
        Problem first = problems.removeFirst();
        problems.addFirst(new Problem(
                first.method(),
                first.severity(),
                first.reason(),
                first.message() + adviseBypass(offers().getFirst(), commands)));
        return Report.EMPTY.withProblems(problems);
    }

    /** @param offers steps of one type */
    static String describe(List<Offer> offers, String cause) {
        String names = offers.stream()
                .limit(MAX_NAMES)
                .map(offer -> offer.member().id().name())
                .collect(Collectors.joining(", "));
        String step = switch (offers.getFirst().type()) {
            case ADMIT -> "be created";
            case JOIN -> "join";
            case REPLACE -> "be replaced";
            case REMOVE -> "be removed";
            case RESTART -> "restart";
        };
        String more = offers.size() > MAX_NAMES ? " and " + (offers.size() - MAX_NAMES) + " more" : "";
        return names + more + (offers.size() == 1 ? " waits to " : " wait to ") + step + ": " + cause;
    }

    static String adviseBypass(Offer offer, RequestCommands commands) {
        String risk = offer.type() == Offer.Type.JOIN
                ? "it then counts as a member without having joined"
                : "this can cause an outage or lose data";
        return " (if you have checked that the step is safe, run %s; %s)"
                .formatted(
                        commands.make(Roster.Request.BYPASS, offer.member().id().name()), risk);
    }
}
