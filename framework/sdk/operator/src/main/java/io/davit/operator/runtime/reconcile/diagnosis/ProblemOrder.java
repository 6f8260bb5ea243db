package io.davit.operator.runtime.reconcile.diagnosis;

import io.davit.operator.runtime.status.Problem;
import io.davit.operator.runtime.status.Problem.Severity;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Sorts problems so that the first few, which are all that a condition has room for, are the ones to act on. */
final class ProblemOrder {

    private ProblemOrder() {}

    /**
     * The order stays that of the reconciliation, in which a method precedes those that take its result, with two
     * exceptions. Mere progress gives way to failures, and the pods' causes precede everything but a stall.
     */
    static List<Problem> sort(List<Problem> causes, List<Problem> others) {
        boolean failed = others.stream().anyMatch(problem -> problem.severity() != Severity.WAITING);
        List<Problem> sorted = new ArrayList<>(others);
        sorted.sort(Comparator.comparing(problem -> failed && problem.reason().equals(Problem.PROGRESSING)));
        int stalls = (int) sorted.stream()
                .takeWhile(problem -> problem.severity() == Severity.STALLED)
                .count();
        // A cause that stalls has taken the place of its workload's failure, which other methods may wait for.
        boolean causeStalls = causes.stream().anyMatch(problem -> problem.severity() == Severity.STALLED);
        sorted.addAll(causeStalls ? 0 : stalls, causes);
        return List.copyOf(sorted);
    }
}
