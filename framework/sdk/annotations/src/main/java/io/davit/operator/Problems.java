package io.davit.operator;

import java.util.List;
import java.util.stream.Collectors;

/**
 * A parameter of a {@link Reported} method with all problems of the reconcile, including the causes that Davit finds in
 * pods. They are what the standard {@code Ready} condition would report, in the same order.
 *
 * <p>The method is called last, and also while a {@link Check} rejects the resource. So that it never waits, it takes
 * other methods' results as an {@link Outcome} or with {@link Live}.
 */
public record Problems(List<Problem> all) {

    /** @param reason a single CamelCase word */
    public record Problem(Severity severity, String reason, String message) {}

    /** What a problem means for the resource. */
    public enum Severity {
        /** Something was skipped that the resource does not wait for, such as an object whose kind is missing. */
        WARNING,
        /** The resource waits, as for a rollout, for a referenced object, or because a method throws {@link Waiting}. */
        WAITING,
        /** Something is wrong, and is retried. Examples are a rejected object, a name that is taken, and a crashing pod. */
        FAILED,
        /** Something is wrong, and is not retried until an input changes. */
        STALLED
    }

    public Problems {
        all = List.copyOf(all);
    }

    /** Returns whether the resource is ready, which it is despite warnings. */
    public boolean isReady() {
        return all.stream().allMatch(problem -> problem.severity() == Severity.WARNING);
    }

    /** Returns the problems that have one of these severities. */
    public Problems only(Severity... severities) {
        List<Severity> wanted = List.of(severities);
        return new Problems(all.stream()
                .filter(problem -> wanted.contains(problem.severity()))
                .toList());
    }

    public boolean isEmpty() {
        return all.isEmpty();
    }

    /** Returns the messages as one text for a condition. */
    public String message() {
        return all.stream().map(Problem::message).collect(Collectors.joining("; "));
    }
}
