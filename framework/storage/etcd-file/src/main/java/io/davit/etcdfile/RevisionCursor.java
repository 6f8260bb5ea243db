package io.davit.etcdfile;

import io.davit.etcdfile.Finding.Kind;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.Set;

/** Iterates over all writes that etcd has retained, in revision order. */
final class RevisionCursor {

    private static final String KEY_BUCKET_NAME = "key";

    private static final Set<String> COMPACTION_KEYS = Set.of("scheduledCompactRev", "finishedCompactRev");

    private final SnapshotFile file;
    private final BucketCursor cursor;

    RevisionCursor(PageTraversal pages) {
        this(pages.file(), pages.findBucket(KEY_BUCKET_NAME).orElseThrow(() -> missingBucketError(pages.file())));
    }

    RevisionCursor(SnapshotFile file, BucketCursor cursor) {
        this.file = file;
        this.cursor = cursor;
    }

    static boolean isKeyBucket(String bucket) {
        return bucket.equals(KEY_BUCKET_NAME);
    }

    static DamagedException missingBucketError(SnapshotFile file) {
        return file.invalidFileError(
                Kind.NOT_A_SNAPSHOT, "is not an etcd snapshot: its database has no bucket named " + KEY_BUCKET_NAME);
    }

    boolean next() {
        boolean found = cursor.nextValue();
        while (found && cursor.valueSize() == 0) {
            // A restore that bumps the revision leaves an entry without a value.
            found = cursor.nextValue();
        }
        return found;
    }

    /** Moves to the latest write; returns false if there is none. */
    boolean seekToLast() {
        return cursor.seekToLast();
    }

    long revision() {
        return revisionKey().revision();
    }

    private RevisionKey revisionKey() {
        try {
            return RevisionKey.read(cursor.key());
        } catch (IllegalArgumentException e) {
            throw file.corruptionError(cursor.valueOffset(), "the key of this value is not a valid revision");
        }
    }

    /**
     * Returns the compacted revision, or 0 if there is none. A compaction that has started but not finished counts too.
     */
    static long readCompactedRevision(PageTraversal pages) {
        long compacted = 0;
        Optional<BucketCursor> meta = pages.findBucket("meta");
        while (meta.isPresent() && meta.get().nextValue()) {
            BucketCursor entry = meta.get();
            if (COMPACTION_KEYS.contains(entry.keyAsString()) && entry.valueSize() >= Long.BYTES) {
                byte[] revision = pages.file().readBytes(entry.valueOffset(), Long.BYTES);
                compacted = Math.max(compacted, ByteBuffer.wrap(revision).getLong());
            }
        }
        return compacted;
    }

    /** Whether the key was deleted. */
    boolean isDeletion() {
        return revisionKey().deletion();
    }

    KeyValue read() {
        return KeyValue.read(file, cursor.valueOffset(), cursor.valueSize());
    }
}
