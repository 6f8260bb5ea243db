package io.davit.storage.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class RevisionIndexTest {

    private final RevisionIndex revisionIndex = new RevisionIndex();

    @Test
    void findsOnlyInsertedKeys() {
        revisionIndex.put(7, 100);
        assertThat(revisionIndex.findRevision(7)).isEqualTo(100);
        assertThat(revisionIndex.findRevision(8)).isZero();
        revisionIndex.put(7, 101);
        assertThat(revisionIndex.findRevision(7)).isEqualTo(101);
        revisionIndex.remove(7);
        revisionIndex.remove(7);
        assertThat(revisionIndex.findRevision(7)).isZero();
    }

    @Test
    void returnsUnknownRevisionAfterHashCollision() {
        revisionIndex.put(7, 100);
        revisionIndex.put(7, RevisionIndex.UNKNOWN_REVISION);
        revisionIndex.put(7, 101);
        revisionIndex.remove(7);
        assertThat(revisionIndex.findRevision(7)).isEqualTo(RevisionIndex.UNKNOWN_REVISION);
    }

    @Test
    void matchesHashMapUnderRandomOperations() {
        Random random = new Random(11);
        Map<Long, Long> map = new HashMap<>();
        for (int i = 0; i < 200_000; i++) {
            // Few buckets, so that long probe sequences form, grow and shrink.
            long hash = random.nextInt(3000) * 0x100_0001L + random.nextInt(2) * 0x40_0000_0000L;
            if (random.nextInt(3) == 0) {
                revisionIndex.remove(hash);
                map.remove(hash);
            } else {
                revisionIndex.put(hash, i + 1);
                map.put(hash, i + 1L);
            }
        }
        map.forEach(
                (hash, revision) -> assertThat(revisionIndex.findRevision(hash)).isEqualTo(revision));
        assertThat(revisionIndex).hasToString(map.size() + " keys, 0 of them with a shared hash");
    }

    @Test
    void hashDependsOnKeyButNotOnRevision() {
        long one = RevisionIndex.hash(RowFormat.versionKey("/pods/default/one", 5));
        assertThat(RevisionIndex.hash(RowFormat.versionKey("/pods/default/one", 77)))
                .isEqualTo(one);
        assertThat(RevisionIndex.hash(RowFormat.versionKey("/pods/default/two", 5)))
                .isNotEqualTo(one);
        assertThat(RevisionIndex.hash(RowFormat.versionKey("/pods/default/on", 5)))
                .isNotEqualTo(one);
        assertThat(RevisionIndex.hash(RowFormat.versionKey("/pods/default/one\u0000", 5)))
                .isNotEqualTo(one);
    }
}
