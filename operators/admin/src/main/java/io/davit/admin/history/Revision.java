package io.davit.admin.history;

import io.davit.patch.diff.FieldChange;
import io.davit.patch.diff.FieldManager;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One write to an object.
 *
 * @param time the RFC 3339 time of the write; empty if unknown
 * @param notBefore a lower bound for an unknown time; empty if that is unknown too
 * @param fieldManager null if unknown
 * @param changes empty if there is no previous revision to compare with
 */
record Revision(
        long resourceVersion,
        Event event,
        String time,
        String notBefore,
        @Nullable FieldManager fieldManager,
        List<FieldChange> changes) {

    enum Event {
        CREATED,
        CHANGED,
        DELETED,
        /** The oldest available revision, whose predecessor has been compacted. */
        OLDEST_KEPT
    }

    Revision {
        changes = List.copyOf(changes);
    }
}
