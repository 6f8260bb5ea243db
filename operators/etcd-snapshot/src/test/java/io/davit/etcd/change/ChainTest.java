package io.davit.etcd.change;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.davit.repository.Repository;
import io.davit.repository.blobstore.DirectoryPlace;
import io.davit.repository.blobstore.Place;
import io.davit.repository.crypto.Key;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChainTest {

    private static final int LINKS = 40;

    @TempDir
    private Path folder;

    private DirectoryPlace place;
    private Chain chain;

    @BeforeEach
    void open() {
        place = new DirectoryPlace(folder);
        Repository repository = Repository.open(place, Key.of(Key.random()), InstantSource.system());
        chain = new Chain(repository, "shop/etcd");
        for (long after = 10; after < 10 + LINKS; after++) {
            assertThat(chain.add(link(after, after + 1))).isTrue();
        }
    }

    private static Link link(long after, long last) {
        List<Change> changes = LongStream.rangeClosed(after + 1, last)
                .mapToObj(revision -> Change.written(revision, 0, ByteString.copyFromUtf8("value " + revision)))
                .toList();
        return new Link(after, last, changes, Map.of(after, 60L));
    }

    private List<Long> revisions(long after, long until) throws IOException {
        List<Long> found = new ArrayList<>();
        Changes changes = chain.after(after, until);
        changes.each(change -> found.add(change.revision()));
        assertThat(changes.last()).isEqualTo(found.isEmpty() ? after : found.getLast());
        return found;
    }

    private static List<Long> range(long first, long last) {
        return LongStream.rangeClosed(first, last).boxed().toList();
    }

    private int files() {
        return place.list("journals/").size();
    }

    @Test
    void mergedLinksHaveTheSameChanges() throws IOException {
        chain.merge();

        assertThat(files()).as("two links and a marker").isEqualTo(3);
        assertThat(revisions(10, Long.MAX_VALUE)).isEqualTo(range(11, 50));
        assertThat(revisions(23, 30)).isEqualTo(range(24, 30));
        assertThat(chain.after(10, Long.MAX_VALUE).leases()).hasSize(LINKS);
        assertThat(chain.end()).contains(50L);
        assertThat(chain.add(link(50, 51))).isTrue();
        assertThat(revisions(49, Long.MAX_VALUE)).isEqualTo(range(50, 51));
    }

    @Test
    void theChainEndsWhereALinkIsMissingAlsoWhenMerged() throws IOException {
        assertThat(chain.add(link(60, 70))).isTrue();
        assertThat(chain.add(link(70, 80))).isTrue();
        assertThat(chain.add(link(80, 81))).isTrue();
        chain.merge();

        assertThat(revisions(20, Long.MAX_VALUE)).isEqualTo(range(21, 50));
        assertThat(revisions(60, Long.MAX_VALUE)).isEqualTo(range(61, 81));
    }

    /** An old leader wakes up, and the numbers that would have stopped it are free again. */
    @Test
    void whatIsWrittenAgainAfterMergingCountsOnce() throws IOException {
        chain.merge();
        assertThat(chain.add(link(20, 33))).isTrue();
        assertThat(chain.add(link(33, 34))).isTrue();

        assertThat(revisions(10, Long.MAX_VALUE)).isEqualTo(range(11, 50));
        assertThat(revisions(25, Long.MAX_VALUE)).isEqualTo(range(26, 50));
        chain.merge();
        assertThat(revisions(10, Long.MAX_VALUE)).isEqualTo(range(11, 50));
    }

    @Test
    void mergingGoesOnWhereItWasCutOff() throws IOException {
        chain.merge();
        for (long after = 10; after < 20; after++) {
            chain.add(link(after, after + 1));
        }
        chain.merge();

        assertThat(files()).as("two links and a marker").isEqualTo(3);
        assertThat(revisions(10, Long.MAX_VALUE)).isEqualTo(range(11, 50));
    }

    @Test
    void namesTheRevisionsOfAMissingLink() {
        place.delete(link(20));

        assertThat(chain.after(10, Long.MAX_VALUE).last()).isEqualTo(20);
        assertThat(chain.after(10, Long.MAX_VALUE).damage()).contains("the changes of revisions 21 to 21 are missing");
        assertThat(chain.after(10, 20).damage()).isEmpty();
        assertThat(chain.after(21, Long.MAX_VALUE).damage()).isEmpty();
    }

    @Test
    void noticesThatTheLastLinkIsMissingAlsoWhenMerged() {
        String last = link(49);
        chain.merge();
        place.delete(last);

        assertThat(chain.after(10, Long.MAX_VALUE).damage()).contains("the changes of revisions 50 to 50 are missing");
    }

    @Test
    void namesADamagedLinkOnlyIfItIsNeeded() {
        String file = link(20);
        place.delete(file);
        place.create(file, new byte[100]);

        assertThat(chain.after(10, Long.MAX_VALUE).damage().orElseThrow())
                .contains("the changes after revision 20 are damaged", file);
        assertThat(chain.after(21, Long.MAX_VALUE).damage()).isEmpty();
    }

    /** The file of the link after a revision, which is larger than the marker of that revision. */
    private String link(long after) {
        return place.list("journals/").stream()
                .filter(file -> file.name().endsWith("%016x".formatted(after)))
                .max(Comparator.comparing(Place.Stored::size))
                .orElseThrow()
                .name();
    }

    @Test
    void whatNoSnapshotNeedsGoes() throws IOException {
        chain.merge();
        for (long after = 50; after < 60; after++) {
            chain.add(link(after, after + 1));
        }
        chain.merge();
        chain.forgetBefore(55);

        assertThat(revisions(55, Long.MAX_VALUE)).isEqualTo(range(56, 60));
        assertThat(files()).as("two links and a marker").isEqualTo(3);
        chain.delete();
        assertThat(files()).isZero();
    }
}
