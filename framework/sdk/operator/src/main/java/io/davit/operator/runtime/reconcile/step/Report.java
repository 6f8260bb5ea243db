package io.davit.operator.runtime.reconcile.step;

import io.davit.operator.runtime.apply.StaleObjectException;
import io.davit.operator.runtime.explain.Explanation.Action;
import io.davit.operator.runtime.status.Problem;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What a part of a reconciliation did, what it waits for, and when it must run again.
 *
 * @param warnings what was skipped without keeping the resource from being ready
 * @param callRetryCount the number of calls that failed and are retried on their own schedule
 * @param conflict set if a write was rejected because it was based on a stale read
 */
public record Report(
        List<Action> actions,
        List<Problem> problems,
        List<Problem> warnings,
        Requeue requeue,
        int callRetryCount,
        @Nullable StaleObjectException conflict) {
    public static final Report EMPTY = of(Requeue.NEVER);
    public static final Report CALL_RETRY = new Report(List.of(), List.of(), List.of(), Requeue.NEVER, 1, null);

    public static Report of(Action action) {
        return new Report(List.of(action), List.of(), List.of(), Requeue.NEVER, 0, null);
    }

    public static Report of(Problem problem) {
        return new Report(List.of(), List.of(problem), List.of(), Requeue.NEVER, 0, null);
    }

    public static Report of(Requeue requeue) {
        return new Report(List.of(), List.of(), List.of(), requeue, 0, null);
    }

    public static Report warning(Problem warning) {
        return new Report(List.of(), List.of(), List.of(warning), Requeue.NEVER, 0, null);
    }

    /** Reports problems that a retry may solve. */
    public static Report retrying(List<Problem> problems) {
        return problems.isEmpty() ? EMPTY : new Report(List.of(), problems, List.of(), Requeue.WITH_BACKOFF, 0, null);
    }

    /** Combines reports in order. Steps that wait for the same cause report it once. */
    public static Report of(List<Report> reports) {
        List<Action> actions = new ArrayList<>();
        Set<Problem> problems = new LinkedHashSet<>();
        Set<Problem> warnings = new LinkedHashSet<>();
        Requeue requeue = Requeue.NEVER;
        int retries = 0;
        StaleObjectException conflict = null;
        for (Report each : reports) {
            actions.addAll(each.actions);
            problems.addAll(each.problems);
            warnings.addAll(each.warnings);
            requeue = requeue.and(each.requeue);
            retries += each.callRetryCount;
            conflict = conflict == null ? each.conflict : conflict;
        }
        return new Report(
                List.copyOf(actions), List.copyOf(problems), List.copyOf(warnings), requeue, retries, conflict);
    }

    public Report and(Report other) {
        return equals(EMPTY) ? other : other.equals(EMPTY) ? this : of(List.of(this, other));
    }

    public Report and(Requeue other) {
        return new Report(actions, problems, warnings, requeue.and(other), callRetryCount, conflict);
    }

    public Report withoutRequeue() {
        return new Report(actions, problems, warnings, Requeue.NEVER, callRetryCount, conflict);
    }

    /** Returns only what running the same steps again would not report. */
    public Report effects() {
        return new Report(actions, List.of(), List.of(), Requeue.NEVER, callRetryCount, null);
    }

    public Report withoutProblems() {
        return withProblems(List.of());
    }

    public Report withProblems(List<Problem> others) {
        return new Report(actions, others, warnings, requeue, callRetryCount, conflict);
    }

    public boolean hasProblems() {
        return !problems.isEmpty();
    }

    /** @throws StaleObjectException if there was a conflict, so that the reconciliation starts over */
    public Report requireNoConflict() {
        if (conflict != null) {
            throw conflict;
        }
        return this;
    }
}
