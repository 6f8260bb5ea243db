package io.davit.storage.embedded;

/** The range of readable revisions: after {@code compacted}, up to and including {@code visible}. */
final class ReadableRevisions {

    volatile long visible;
    volatile long compacted;

    ReadableRevisions(long visible, long compacted) {
        this.visible = visible;
        this.compacted = compacted;
    }
}
