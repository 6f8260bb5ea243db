package io.davit.repository.blobstore;

import java.time.Instant;

/** What a store keeps of a file that is deleted or overwritten. */
public sealed interface Protection {

    /** The store does not tell, or the file does not exist. */
    record Unknown() implements Protection {}

    /** Nothing is kept. */
    record Unversioned() implements Protection {}

    /** A delete succeeds, but only hides the file: its content stays as a noncurrent version. */
    record Versioned(Lock lock) implements Protection {}

    /** What prevents the permanent deletion of a version. */
    sealed interface Lock {

        record None() implements Lock {}

        /** The credentials may not read the lock. */
        record Unreadable() implements Lock {}

        /** @param compliance false in governance mode, which privileged users can bypass */
        record Retention(boolean compliance, Instant until) implements Lock {}

        record LegalHold() implements Lock {}
    }
}
