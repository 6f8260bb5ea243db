package io.davit.cel.estimate;

import org.jspecify.annotations.Nullable;

/**
 * The estimated cost of a call, excluding its arguments.
 *
 * @param size the estimated size of the result, if known
 */
record CallEstimate(Range cost, @Nullable Range size) {

    static CallEstimate of(Range cost) {
        return new CallEstimate(cost, null);
    }

    static CallEstimate of(long cost) {
        return of(Range.of(cost));
    }
}
