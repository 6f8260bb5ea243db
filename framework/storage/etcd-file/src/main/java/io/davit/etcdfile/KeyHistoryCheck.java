package io.davit.etcdfile;

import io.davit.etcdfile.Finding.Kind;

/** Checks that the revisions and versions of each key are consistent with its previous write. */
final class KeyHistoryCheck {

    private final SnapshotFile file;
    private final long compactedRevision;
    private final KeyVersionTable keyVersionTable = new KeyVersionTable();

    private KeyHistoryCheck(SnapshotFile file, long compactedRevision) {
        this.file = file;
        this.compactedRevision = compactedRevision;
    }

    static void check(SnapshotFile file, RevisionCursor revisionCursor) {
        KeyHistoryCheck history =
                new KeyHistoryCheck(file, RevisionCursor.readCompactedRevision(new PageTraversal(file)));
        history.check(revisionCursor);
        while (history.keyVersionTable.nextPass()) {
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
        int state = keyVersionTable.findSlot(write.rawKey());
        if (state == KeyVersionTable.DEFERRED_TO_LATER_PASS) {
            return;
        }
        boolean existed =
                keyVersionTable.isOccupied(state) ? keyVersionTable.version(state) > 0 : revision <= compactedRevision;
        if (!existed) {
            throw historyError(revision, write, "deletes a key that did not exist");
        }
        keyVersionTable.set(state, 0, 0);
    }

    private void checkPut(long revision, KeyValue write) {
        long created = write.createRevision();
        long version = write.version();
        if (write.modRevision() != revision) {
            throw historyError(revision, write, "has the modification revision " + write.modRevision());
        }
        boolean possible = created >= 1
                && version >= 1
                && version <= revision - created + 1
                && (version > 1 || created == revision);
        if (!possible) {
            throw historyError(
                    revision, write, "cannot be version " + version + " of a key created at revision " + created);
        }
        int state = keyVersionTable.findSlot(write.rawKey());
        if (state == KeyVersionTable.DEFERRED_TO_LATER_PASS) {
            return;
        }
        boolean follows;
        if (!keyVersionTable.isOccupied(state)) {
            follows = version == 1 || revision <= compactedRevision;
        } else if (keyVersionTable.version(state) == 0) {
            follows = version == 1;
        } else {
            follows = version == keyVersionTable.version(state) + 1 && created == keyVersionTable.createRevision(state);
        }
        if (!follows) {
            throw historyError(revision, write, "is version " + version + ", but the previous version is missing");
        }
        keyVersionTable.set(state, created, version);
    }

    private DamagedException historyError(long revision, KeyValue write, String problem) {
        return file.corruptionError(
                Kind.HISTORY, write.offset(), "revision " + revision + " of " + write.key() + " " + problem);
    }
}
