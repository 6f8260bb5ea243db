package io.davit.backup.content;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.model.json.Json;
import io.davit.repository.Repository;
import io.davit.repository.blobstore.FileBlobStore;
import io.davit.repository.crypto.KeyEncryptionKey;
import io.davit.repository.run.Run;
import io.davit.repository.run.RunId;
import io.davit.repository.run.RunWriter;
import io.davit.repository.run.Verification;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ObjectNode;

class VolumeCoverageTest {

    private static final DataPath VOLUME_PATH = new DataPath(DataPath.VOLUMES_KIND, "shop", "data");

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void keepsTheLastBackupOfASkippedVolumeButNotOfADeletedOne(boolean recorded, @TempDir Path folder) {
        Repository repository = Repository.open(
                new FileBlobStore(folder),
                KeyEncryptionKey.of(KeyEncryptionKey.generateKeyBytes()),
                InstantSource.system());
        ObjectNode copied = recorded ? metadata(List.of(VOLUME_PATH), List.of()) : Json.object();
        Run older = writeVerifiedRun(repository, "older", VOLUME_PATH.descriptorPath(), copied);
        Run last = writeVerifiedRun(repository, "last", VOLUME_PATH.descriptorPath(), copied);
        Run skipped = writeVerifiedRun(repository, "skipped", "other", metadata(List.of(), List.of(VOLUME_PATH)));
        Run deleted = writeVerifiedRun(repository, "deleted", "other", metadata(List.of(), List.of()));

        assertThat(VolumeCoverage.excludeLastBackupsOfVolumes(
                        List.of(last, older), List.of(skipped, last, older), repository))
                .containsExactly(older);
        assertThat(VolumeCoverage.excludeLastBackupsOfVolumes(
                        List.of(skipped, last), List.of(deleted, skipped, last), repository))
                .containsExactly(skipped, last);
    }

    private static ObjectNode metadata(List<DataPath> copied, List<DataPath> skipped) {
        ObjectNode metadata = Json.object();
        VolumeCoverage.addToMetadata(metadata, copied, skipped);
        return metadata;
    }

    private static Run writeVerifiedRun(Repository repository, String name, String entry, ObjectNode metadata) {
        try (RunWriter writer = repository.beginRun(new RunId("shop/nightly", name))) {
            writer.add(entry, new byte[1]);
            repository.recordVerification(
                    writer.id(), new Verification(writer.commit(metadata).completed(), true, 1, "intact"));
            return repository.findRun(writer.id()).orElseThrow();
        }
    }
}
