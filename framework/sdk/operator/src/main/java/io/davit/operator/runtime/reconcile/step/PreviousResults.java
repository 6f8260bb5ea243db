package io.davit.operator.runtime.reconcile.step;

import io.davit.operator.plan.Step;
import java.util.List;

/** Looks up a method's live objects, or its last return value. */
@FunctionalInterface
public interface PreviousResults {
    List<?> of(Step step);

    /** Returns the live objects of a {@code @Desired} method, or throws if there may be more than the cache has. */
    default List<?> allLiveObjectsOf(Step step) {
        return of(step);
    }
}
