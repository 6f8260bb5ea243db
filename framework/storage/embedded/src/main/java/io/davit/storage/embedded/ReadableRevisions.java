package io.davit.storage.embedded;

/** The range of readable revisions: after {@code compactedRevision}, up to and including {@code visibleRevision}. */
final class ReadableRevisions {

    volatile long visibleRevision;
    volatile long compactedRevision;

    ReadableRevisions(long visibleRevision, long compactedRevision) {
        this.visibleRevision = visibleRevision;
        this.compactedRevision = compactedRevision;
    }
}
