package io.davit.operator.runtime.reconcile.step;

import io.davit.operator.plan.Step;
import java.util.List;

/** Looks up a method's live objects, or its last return value. */
@FunctionalInterface
public interface PreviousResults {
    List<?> of(Step step);
}
