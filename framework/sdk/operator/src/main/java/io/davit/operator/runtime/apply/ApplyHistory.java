package io.davit.operator.runtime.apply;

/**
 * The cached result of earlier applies or comparisons of an object.
 *
 * @param desiredDigest the digest of the desired state
 * @param appliedDigest the digest of the fields that the API server recorded for it
 */
record ApplyHistory(long desiredDigest, long appliedDigest, WriteRate rate) {
    /** Returns whether a write brings a new result of new inputs, which is never a loop. */
    boolean explains(long newDesired, long newInputs) {
        return newDesired != desiredDigest && newInputs != rate.inputs();
    }

    WriteRate rateAfterWrite(long newDesired, long newInputs, long now) {
        return explains(newDesired, newInputs)
                ? rate.afterExplainedWrite(newInputs)
                : rate.afterUnexplainedWrite(newInputs, now);
    }
}
