package io.davit.operator.runtime.reconcile.diagnosis;

import io.davit.operator.runtime.status.Problem;
import io.davit.operator.runtime.status.Problem.Severity;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Sorts problems so that the first few, which are all that a condition has room for, are the ones to act on. */
final class ProblemOrder {

    private ProblemOrder() {}

    /**
     * What needs a person comes first, then the causes, then the failures, and then what only waits. Within each of
     * these, the order stays that of the reconciliation, in which a method precedes those that take its result.
     */
    static List<Problem> sort(List<Problem> causes, List<Problem> others) {
        Stream<Problem> failuresFirst =
                others.stream().sorted(Comparator.comparing(problem -> problem.severity() == Severity.WAITING));
        return Stream.concat(causes.stream(), failuresFirst)
                .sorted(Comparator.comparing(problem -> problem.severity() != Severity.STALLED))
                .toList();
    }
}
