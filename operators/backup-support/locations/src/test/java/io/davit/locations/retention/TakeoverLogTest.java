package io.davit.locations.retention;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.repository.Repository;
import io.davit.repository.blobstore.FileBlobStore;
import io.davit.repository.crypto.KeyEncryptionKey;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TakeoverLogTest {

    private Repository repository;
    private TakeoverLog log;

    @BeforeEach
    void open(@TempDir Path directory) {
        repository = Repository.open(
                new FileBlobStore(directory),
                KeyEncryptionKey.of("0123456789abcdef".repeat(2).getBytes(UTF_8)),
                InstantSource.system());
        log = new TakeoverLog(repository, "shop/nightly");
    }

    @AfterEach
    void close() {
        repository.close();
    }

    @Test
    void aTakeoverAppliesToItsClustersAndSeriesUntilItIsRemoved() {
        assertThat(log.declare("a", List.of("b"))).containsExactly("b");

        assertThat(log.successorsOf("b").ids()).containsExactly("a");
        assertThat(log.successorsOf("a").ids()).isEmpty();
        assertThat(log.successorsOf("c").ids()).isEmpty();
        assertThat(new TakeoverLog(repository, "shop/weekly").successorsOf("b").ids())
                .isEmpty();

        log.declare("a", List.of());

        assertThat(log.successorsOf("b").ids()).isEmpty();
    }

    @Test
    void theLaterOfTwoOppositeTakeoversWins() {
        log.declare("a", List.of("b"));

        assertThat(log.declare("b", List.of("a"))).containsExactly("a");
        assertThat(log.declare("a", List.of("b"))).isEmpty();
        assertThat(log.declare("a", List.of("b", "c"))).containsExactly("c");
        assertThat(log.successorsOf("a").ids()).containsExactly("b");
        assertThat(log.successorsOf("b").ids()).isEmpty();

        log.declare("a", List.of());

        assertThat(log.declare("a", List.of("b"))).containsExactly("b");
        assertThat(log.declare("b", List.of("a"))).isEmpty();
    }

    @Test
    void anOverriddenTakeoverAppliesAgainWhenTheLaterOneIsRemoved() {
        log.declare("a", List.of("b"));
        log.declare("b", List.of("a"));

        log.declare("b", List.of());

        assertThat(log.declare("a", List.of("b"))).containsExactly("b");
        assertThat(log.successorsOf("b").ids()).containsExactly("a");
    }
}
