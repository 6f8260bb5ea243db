package io.davit.repository;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.model.json.Json;
import io.davit.repository.blobstore.InMemoryBlobStore;
import io.davit.repository.crypto.KeyEncryptionKey;
import io.davit.repository.run.Origin;
import io.davit.repository.run.Run;
import io.davit.repository.run.RunId;
import io.davit.repository.run.RunSlot;
import io.davit.repository.run.RunWriter;
import io.davit.repository.run.Verification;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Several clusters and releases write the same series, and a restore chooses among their runs. */
class SharedLocationTest {

    private static final String SERIES = "shop/nightly";
    private static final RunId MONDAY = new RunId(SERIES, "monday");

    private final InMemoryBlobStore blobStore = new InMemoryBlobStore();
    private final List<String> warnings = new ArrayList<>();
    private Instant now = Instant.EPOCH;

    /** Like the CLI and earlier releases, it has no cluster. */
    private final Repository withoutCluster =
            Repository.open(blobStore, KeyEncryptionKey.of(KeyEncryptionKey.generateKeyBytes()), () -> now);

    private final Repository west = withoutCluster.forCluster(_ -> new Origin("west", 1));
    private final Repository east = withoutCluster.forCluster(_ -> new Origin("east", 1));

    private Run commit(Repository repository, String name) {
        now = now.plusSeconds(60);
        try (RunWriter writer = repository.beginRun(new RunId(SERIES, name))) {
            return writer.commit(Json.object());
        }
    }

    private void write(Repository repository, String name, boolean passed) {
        repository.recordVerification(commit(repository, name).id(), new Verification(now, passed, 0, "compared"));
    }

    private String newest(Repository repository) {
        return repository
                .newestVerified(SERIES, warnings::add)
                .orElseThrow()
                .id()
                .name();
    }

    @Test
    void clustersThatUseTheSameNameKeepBothRuns() {
        commit(west, "monday");
        Run second = commit(east, "monday");

        assertThat(second.id().name()).isEqualTo("monday@east");
        assertThat(east.run(MONDAY, run -> run.cluster().equals(second.cluster()))
                        .map(Run::id))
                .contains(second.id());
        assertThat(east.resolve(MONDAY)).isEqualTo(second.id());
        assertThat(west.resolve(MONDAY)).isEqualTo(MONDAY);
        assertThatThrownBy(() -> west.beginRun(MONDAY)).hasMessageContaining("already exists");

        west.delete(MONDAY);
        assertThatThrownBy(() -> east.beginRun(MONDAY)).hasMessageContaining("already exists");
    }

    @Test
    void aWriterFencesOnlyWritersOfTheSameCluster() {
        try (RunWriter ofWest = west.beginRun(MONDAY);
                RunWriter slow = east.beginRun(MONDAY);
                RunWriter ofEast = east.beginRun(MONDAY)) {
            assertThat(ofWest.commit(Json.object()).id()).isEqualTo(MONDAY);
            assertThat(ofEast.commit(Json.object()).id()).isEqualTo(MONDAY.qualified("east"));
            assertThatThrownBy(() -> slow.commit(Json.object())).hasMessageContaining("started again");
        }
    }

    @Test
    void aRestorePrefersItsOwnClusterAndListsAmbiguousChoices() {
        write(west, "production", true);
        assertThat(newest(east)).isEqualTo("production");

        write(east, "rehearsal", true);

        assertThat(newest(west)).isEqualTo("production");
        for (Repository third : List.of(withoutCluster, withoutCluster.forCluster(_ -> new Origin("north", 1)))) {
            assertThatThrownBy(() -> newest(third))
                    .hasMessageContainingAll("production (cluster west", "rehearsal (cluster east");
        }
        assertThat(warnings).isEmpty();
    }

    @Test
    void runsWithoutAClusterIdAreAmbiguousOnlyIfTheyAreNewer() {
        write(withoutCluster, "before-upgrade", true);
        write(west, "after-upgrade", true);
        assertThat(newest(withoutCluster)).isEqualTo("after-upgrade");

        write(withoutCluster, "not-upgraded", true);
        assertThatThrownBy(() -> newest(withoutCluster)).hasMessageContaining("not-upgraded (cluster unknown");
    }

    @Test
    void aLostVerificationOfAnEarlierReleaseFailsTheRestore() {
        write(withoutCluster, "monday", true);
        List<String> previous = List.copyOf(blobStore.files.keySet());
        write(withoutCluster, "tuesday", true);
        blobStore.files.keySet().removeIf(file -> file.startsWith(RunSlot.VERIFICATIONS) && !previous.contains(file));

        assertThatThrownBy(() -> newest(west))
                .hasMessageContainingAll("tuesday", "verifications/", "the older verified monday");
    }

    @Test
    void skippedRunsAreReported() {
        write(west, "monday", true);
        write(west, "tuesday", false);
        commit(west, "wednesday");

        assertThat(newest(west)).isEqualTo("monday");
        assertThat(warnings)
                .containsExactly(
                        "using run monday, because the newer wednesday is not verified",
                        "using run monday, because the newer tuesday failed verification");
    }
}
