package io.davit.repository;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.model.json.Json;
import io.davit.repository.blobstore.InMemoryBlobStore;
import io.davit.repository.crypto.KeyEncryptionKey;
import io.davit.repository.run.Origin;
import io.davit.repository.run.Run;
import io.davit.repository.run.RunId;
import io.davit.repository.run.RunStorageId;
import io.davit.repository.run.RunWriter;
import io.davit.repository.run.Verification;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Several clusters and releases write the same series, and a restore chooses among their runs. */
class SharedLocationTest {

    private static final String SERIES = "shop/nightly";
    private static final RunId MONDAY_RUN = new RunId(SERIES, "monday");

    private final InMemoryBlobStore blobStore = new InMemoryBlobStore();
    private final List<String> warnings = new ArrayList<>();
    private Instant now = Instant.EPOCH;

    /** Like the CLI and earlier releases, it has no cluster. */
    private final Repository repositoryWithoutCluster =
            Repository.open(blobStore, KeyEncryptionKey.of(KeyEncryptionKey.generateKeyBytes()), () -> now);

    private final Repository westRepository = repositoryWithoutCluster.forCluster(_ -> new Origin("west", 1));
    private final Repository eastRepository = repositoryWithoutCluster.forCluster(_ -> new Origin("east", 1));

    private Run commitRun(Repository repository, String name) {
        now = now.plusSeconds(60);
        try (RunWriter writer = repository.beginRun(new RunId(SERIES, name))) {
            return writer.commit(Json.object());
        }
    }

    private void commitAndVerifyRun(Repository repository, String name, boolean passed) {
        repository.recordVerification(commitRun(repository, name).id(), new Verification(now, passed, 0, "compared"));
    }

    private String newestVerifiedRunName(Repository repository) {
        return repository
                .findNewestVerifiedRun(SERIES, warnings::add)
                .orElseThrow()
                .id()
                .name();
    }

    @Test
    void keepsSameNamedRunsOfDifferentClusters() {
        commitRun(westRepository, "monday");
        Run second = commitRun(eastRepository, "monday");

        assertThat(second.id().name()).isEqualTo("monday@east");
        assertThat(eastRepository
                        .findRun(MONDAY_RUN, run -> run.cluster().equals(second.cluster()))
                        .map(Run::id))
                .contains(second.id());
        assertThat(eastRepository.resolveRunId(MONDAY_RUN)).isEqualTo(second.id());
        assertThat(westRepository.resolveRunId(MONDAY_RUN)).isEqualTo(MONDAY_RUN);
        assertThatThrownBy(() -> westRepository.beginRun(MONDAY_RUN)).hasMessageContaining("already exists");

        westRepository.delete(MONDAY_RUN);
        assertThatThrownBy(() -> eastRepository.beginRun(MONDAY_RUN)).hasMessageContaining("already exists");
    }

    @Test
    void fencesOnlyWritersOfSameCluster() {
        try (RunWriter ofWest = westRepository.beginRun(MONDAY_RUN);
                RunWriter slow = eastRepository.beginRun(MONDAY_RUN);
                RunWriter ofEast = eastRepository.beginRun(MONDAY_RUN)) {
            assertThat(ofWest.commit(Json.object()).id()).isEqualTo(MONDAY_RUN);
            assertThat(ofEast.commit(Json.object()).id()).isEqualTo(MONDAY_RUN.withClusterSuffix("east"));
            assertThatThrownBy(() -> slow.commit(Json.object())).hasMessageContaining("started again");
        }
    }

    @Test
    void prefersLocalClusterRunsAndReportsAmbiguousClusters() {
        commitAndVerifyRun(westRepository, "production", true);
        assertThat(newestVerifiedRunName(eastRepository)).isEqualTo("production");

        commitAndVerifyRun(eastRepository, "rehearsal", true);

        assertThat(newestVerifiedRunName(westRepository)).isEqualTo("production");
        for (Repository third :
                List.of(repositoryWithoutCluster, repositoryWithoutCluster.forCluster(_ -> new Origin("north", 1)))) {
            assertThatThrownBy(() -> newestVerifiedRunName(third))
                    .hasMessageContainingAll("production (cluster west", "rehearsal (cluster east");
        }
        assertThat(warnings).isEmpty();
    }

    @Test
    void onlyNewerLegacyRunsMakeSelectionAmbiguous() {
        commitAndVerifyRun(repositoryWithoutCluster, "before-upgrade", true);
        commitAndVerifyRun(westRepository, "after-upgrade", true);
        assertThat(newestVerifiedRunName(repositoryWithoutCluster)).isEqualTo("after-upgrade");

        commitAndVerifyRun(repositoryWithoutCluster, "not-upgraded", true);
        assertThatThrownBy(() -> newestVerifiedRunName(repositoryWithoutCluster))
                .hasMessageContaining("not-upgraded (cluster unknown");
    }

    @Test
    void failsWhenLegacyRunHasLostVerificationFile() {
        commitAndVerifyRun(repositoryWithoutCluster, "monday", true);
        List<String> previous = List.copyOf(blobStore.files.keySet());
        commitAndVerifyRun(repositoryWithoutCluster, "tuesday", true);
        blobStore
                .files
                .keySet()
                .removeIf(file -> file.startsWith(RunStorageId.VERIFICATIONS_FOLDER) && !previous.contains(file));

        assertThatThrownBy(() -> newestVerifiedRunName(westRepository))
                .hasMessageContainingAll("tuesday", "verifications/", "the older verified monday");
    }

    @Test
    void warnsWhenSkippingNewerUnverifiedRuns() {
        commitAndVerifyRun(westRepository, "monday", true);
        commitAndVerifyRun(westRepository, "tuesday", false);
        commitRun(westRepository, "wednesday");

        assertThat(newestVerifiedRunName(westRepository)).isEqualTo("monday");
        assertThat(warnings)
                .containsExactly(
                        "using run monday, because the newer wednesday is not verified",
                        "using run monday, because the newer tuesday failed verification");
    }
}
