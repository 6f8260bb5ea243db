package io.davit.operator.runtime.status;

import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a reconciliation has to say in a resource's status.
 *
 * @param status null to keep the stored one
 * @param conditions those other than the standard ones
 * @param exhaustive whether every method that reports something has returned, so that other conditions are obsolete
 * @param warnings what {@code Ready} mentions while it is true
 * @param conditional whether it holds only for the version of the resource that was read
 */
public record StatusContent(
        @Nullable Object status,
        List<Condition> conditions,
        boolean exhaustive,
        List<Problem> problems,
        List<Problem> warnings,
        boolean conditional,
        StatusTolerance tolerance) {
    public StatusContent(
            @Nullable Object status, List<Condition> conditions, boolean exhaustive, List<Problem> problems) {
        this(status, conditions, exhaustive, problems, List.of(), false, StatusTolerance.NONE);
    }

    /** Omits the warnings, because operators that share {@code Ready} must agree on its message. */
    StatusContent with(List<Condition> otherConditions, List<Problem> otherProblems) {
        return new StatusContent(status, otherConditions, exhaustive, otherProblems, List.of(), conditional, tolerance);
    }
}
