package io.davit.operator.runtime.reconcile.step;

import io.davit.operator.plan.Step;
import java.util.List;

/** Looks up a method's live objects, or its last return value. */
@FunctionalInterface
public interface PreviousResults {
    List<?> of(Step step);

    /** Returns whether the method has a last result. It is asked only if there are no items, so that result is empty. */
    default boolean hasReturned(Step step) {
        return false;
    }
}
