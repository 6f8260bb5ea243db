package io.davit.test.lifecycle;

import io.davit.test.fault.ExplorationBudget;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Reduces a failing case for as long as a simpler one fails too. */
public final class Shrinker {

    private Shrinker() {}

    /**
     * @param simpler returns the cases that are one step simpler than that of a failure
     * @param attempt runs a case, and returns its failure if that is of the same kind
     */
    public static <F, C> F shrink(
            F failure, Function<F, List<C>> simpler, Function<C, Optional<F>> attempt, ExplorationBudget budget) {
        F simplest = failure;
        List<C> cases = simpler.apply(simplest);
        // After a success it goes on at the same index, because the earlier cases have just been tried.
        for (int index = 0, inVain = 0; inVain < cases.size() && !budget.isSpent(); ) {
            Optional<F> result = attempt.apply(cases.get(index % cases.size()));
            if (result.isPresent()) {
                simplest = result.get();
                cases = simpler.apply(simplest);
                inVain = 0;
            } else {
                index++;
                inVain++;
            }
        }
        return simplest;
    }
}
