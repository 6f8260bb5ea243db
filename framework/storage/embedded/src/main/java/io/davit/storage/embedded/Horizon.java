package io.davit.storage.embedded;

/** The range of readable revisions: after {@code compacted}, up to and including {@code visible}. */
final class Horizon {

    volatile long visible;
    volatile long compacted;

    Horizon(long visible, long compacted) {
        this.visible = visible;
        this.compacted = compacted;
    }
}
