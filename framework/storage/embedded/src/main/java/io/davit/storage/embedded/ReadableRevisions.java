package io.davit.storage.embedded;

/** The range of readable revisions: after {@code compacted}, up to and including {@code visible}. */
final class ReadableRevisions {

    volatile long visibleRevision;
    volatile long compactedRevision;

    ReadableRevisions(long visibleRevision, long compactedRevision) {
        this.visibleRevision = visibleRevision;
        this.compactedRevision = compactedRevision;
    }
}
