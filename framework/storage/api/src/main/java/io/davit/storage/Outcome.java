package io.davit.storage;

import org.jspecify.annotations.Nullable;

/** The result of a compare-and-set. */
public sealed interface Outcome {

    /** The write was committed at this revision. For a deletion, {@code revision} is the revision of the deletion. */
    record Committed(long revision) implements Outcome {}

    /**
     * The comparison failed and nothing was written. {@code current} is the key's current entry, or null if it has
     * none.
     */
    record Stale(@Nullable Entry current) implements Outcome {}
}
