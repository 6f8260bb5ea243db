package io.davit.etcd.datadir;

import io.davit.etcd.member.KeyValueHash;
import io.davit.etcdfile.EtcdDatabase;
import io.davit.etcdfile.RevisionKey;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.BitSet;
import java.util.zip.CRC32C;

/**
 * Computes etcd's {@code HashKV} for a revision from a database file. The hash covers every key with its history,
 * except what compaction removes.
 *
 * @param entryCount the number of entries hashed
 * @see <a href="https://github.com/etcd-io/etcd/blob/main/server/storage/mvcc/hash.go">etcd's implementation</a>
 */
public record RevisionHash(int hash, long entryCount) {

    private static final String KEY_BUCKET = "key";

    /**
     * @param reportedHash etcd's hash, whose revisions determine the range to hash
     */
    public static RevisionHash compute(EtcdDatabase database, KeyValueHash reportedHash) throws IOException {
        BitSet retained = reportedHash.compactedRevision() > 0
                ? database.findLatestWritesAt(reportedHash.revision())
                : new BitSet();
        CRC32C hash = new CRC32C();
        long[] writes = {0};
        int[] position = {0};
        hash.update(KEY_BUCKET.getBytes(StandardCharsets.US_ASCII));
        database.forEachEntry(KEY_BUCKET, (name, value) -> {
            RevisionKey at = RevisionKey.read(name);
            boolean current = value.length > 0 && retained.get(position[0]++);
            boolean counts = at.revision() > reportedHash.compactedRevision() || retained.isEmpty() || current;
            if (at.revision() <= reportedHash.revision() && counts) {
                hash.update(name);
                hash.update(value);
                writes[0]++;
            }
        });
        return new RevisionHash((int) hash.getValue(), writes[0]);
    }
}
