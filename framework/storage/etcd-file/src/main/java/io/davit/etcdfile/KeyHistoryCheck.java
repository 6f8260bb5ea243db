package io.davit.etcdfile;

import io.davit.etcdfile.Finding.Kind;

/** Checks that the revisions and versions of each key are consistent with its previous write. */
final class KeyHistoryCheck {

    private final SnapshotFile file;
    private final long compactedRevision;
    private final KeyStates states = new KeyStates();

    private KeyHistoryCheck(SnapshotFile file, long compactedRevision) {
        this.file = file;
        this.compactedRevision = compactedRevision;
    }

    static void check(SnapshotFile file, RevisionCursor revisionCursor) {
        KeyHistoryCheck history = new KeyHistoryCheck(file, RevisionCursor.compactedRevision(new PageTraversal(file)));
        history.check(revisionCursor);
        while (history.states.nextPass()) {
            history.check(new RevisionCursor(new PageTraversal(file)));
        }
    }

    private void check(RevisionCursor revisionCursor) {
        while (revisionCursor.next()) {
            long revision = revisionCursor.revision();
            KeyValue write = revisionCursor.read();
            if (revisionCursor.isDeletion()) {
                checkDelete(revision, write);
            } else {
                checkPut(revision, write);
            }
        }
    }

    private void checkDelete(long revision, KeyValue write) {
        int state = states.findSlot(write.rawKey());
        if (state == KeyStates.OTHER_PASS) {
            return;
        }
        boolean existed = states.isKnown(state) ? states.version(state) > 0 : revision <= compactedRevision;
        if (!existed) {
            throw corruption(revision, write, "deletes a key that did not exist");
        }
        states.set(state, 0, 0);
    }

    private void checkPut(long revision, KeyValue write) {
        long created = write.createRevision();
        long version = write.version();
        if (write.modRevision() != revision) {
            throw corruption(revision, write, "has the modification revision " + write.modRevision());
        }
        boolean possible = created >= 1
                && version >= 1
                && version <= revision - created + 1
                && (version > 1 || created == revision);
        if (!possible) {
            throw corruption(
                    revision, write, "cannot be version " + version + " of a key created at revision " + created);
        }
        int state = states.findSlot(write.rawKey());
        if (state == KeyStates.OTHER_PASS) {
            return;
        }
        boolean follows;
        if (!states.isKnown(state)) {
            follows = version == 1 || revision <= compactedRevision;
        } else if (states.version(state) == 0) {
            follows = version == 1;
        } else {
            follows = version == states.version(state) + 1 && created == states.createRevision(state);
        }
        if (!follows) {
            throw corruption(revision, write, "is version " + version + ", but the previous version is missing");
        }
        states.set(state, created, version);
    }

    private DamagedException corruption(long revision, KeyValue write, String problem) {
        return file.corruptionError(
                Kind.HISTORY, write.offset(), "revision " + revision + " of " + write.key() + " " + problem);
    }
}
