package io.davit.backup.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.backup.RunFixtures;
import io.davit.backup.content.DataPath;
import io.davit.backup.content.DataSummary;
import io.davit.backup.content.MissingResources;
import io.davit.backup.content.VolumeCoverage;
import io.davit.crds.backup.BackupRun;
import io.davit.crds.backup.Takeover;
import io.davit.model.json.Json;
import io.davit.repository.Repository;
import io.davit.repository.blobstore.InMemoryBlobStore;
import io.davit.repository.crypto.KeyEncryptionKey;
import io.davit.repository.run.Origin;
import io.davit.repository.run.Run;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

class RunSelectorTest {

    private static final String SERIES = "shop/nightly";
    private static final DataPath VOLUME = new DataPath(DataPath.VOLUMES_KIND, "shop", "data");

    private Instant now = Instant.EPOCH;
    private final Repository repository =
            Repository.open(new InMemoryBlobStore(), KeyEncryptionKey.of(new byte[32]), () -> now);
    private final List<String> warnings = new ArrayList<>();
    private final RunSelector selector =
            new RunSelector(repository.forCluster(_ -> new Origin("new", 0)), warnings::add);

    private Run write(String cluster, String name, boolean withVolume) {
        now = now.plusSeconds(60);
        ObjectNode metadata = Json.object();
        VolumeCoverage.addToMetadata(metadata, withVolume ? List.of(VOLUME) : List.of(), List.of());
        new DataSummary(withVolume ? 1 : 0, 0, 0).writeTo(metadata);
        if (!withVolume) {
            MissingResources.addToMetadata(metadata, new BackupRun.MissingResource(VOLUME.toString(), "deleted"));
        }
        return RunFixtures.writeVerifiedRun(repository, cluster, SERIES, name, metadata);
    }

    @Test
    void prefersAnOlderRunOnlyForARequestedVolume() {
        Run complete = write("new", "complete", true);
        write("other", "foreign", true);
        Run partial = write("new", "partial", false);

        assertThat(selector.preferRunWithVolumes(
                        partial,
                        new RestoreSpecBuilder(SERIES).exclude(List.of(VOLUME)).build()))
                .isEqualTo(partial);
        assertThat(selector.preferRunWithVolumes(partial, new RestoreSpecBuilder(SERIES).build()))
                .isEqualTo(complete);
        assertThat(warnings).singleElement().asString().contains("the newer partial lacks [volumes/shop/data]");
    }

    @Test
    void rejectsTheRunOfARebuiltClusterUntilATakeover() {
        write("lost", "last", true);
        Run empty = write("new", "empty", true);

        assertThatThrownBy(() -> selector.requireUnambiguous(empty, null))
                .hasMessageContaining("last of the earlier cluster lost");
        selector.requireUnambiguous(empty, new Takeover("new", List.of("lost")));
    }

    @Test
    void ignoresAClusterThatSharesTheLocation() {
        write("other", "monday", true);
        Run own = write("new", "own", true);
        write("other", "tuesday", true);

        selector.requireUnambiguous(own, null);

        assertThat(warnings).isEmpty();
    }
}
