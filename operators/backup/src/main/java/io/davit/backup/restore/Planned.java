package io.davit.backup.restore;

import com.fasterxml.jackson.databind.JsonNode;
import io.davit.backup.content.ObjectPath;
import io.davit.repository.index.Entry;
import org.jspecify.annotations.Nullable;

/**
 * An object of the run, and what is to become of it.
 *
 * @param from its place in the run
 * @param to where it is restored to
 * @param uid that it had
 * @param owners as the run has them
 * @param detail fields that differ, or why it is left out
 * @param present the object that is there; null if there is none. One that is to be created all the same is being deleted
 */
record Planned(
        Entry entry,
        ObjectPath from,
        ObjectPath to,
        String uid,
        JsonNode owners,
        Action action,
        String detail,
        @Nullable Present present) {

    enum Action {
        CREATE,
        UPDATE,
        RECREATE,
        /** It is there, and equal. */
        KEEP,
        /** It is there, differs, and stays so. */
        SKIP,
        /** It is there and differs, which must not be. */
        REFUSE,
        /** It is not restored, whether it is there or not. */
        LEAVE_OUT,
        /** Its resource is unavailable, so it is compared with the cluster later. */
        UNDECIDED
    }

    Planned with(Action other, String why) {
        return new Planned(entry, from, to, uid, owners, other, why, present);
    }

    /** Whether it is restored into another namespace. */
    boolean isMapped() {
        return !from.equals(to);
    }

    /** What is there under the object's name. */
    record Present(String uid, JsonNode owners) {}
}
