package io.davit.backup.content;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.crds.backup.BackupRun;
import io.davit.locations.retention.RetentionPolicy;
import io.davit.model.json.Json;
import io.davit.repository.Repository;
import io.davit.repository.blobstore.FileBlobStore;
import io.davit.repository.blobstore.InMemoryBlobStore;
import io.davit.repository.crypto.KeyEncryptionKey;
import io.davit.repository.run.Run;
import io.davit.repository.run.RunId;
import io.davit.repository.run.RunWriter;
import io.davit.repository.run.Verification;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ObjectNode;

class VolumeCoverageTest {

    private static final DataPath VOLUME_PATH = new DataPath(DataPath.VOLUMES_KIND, "shop", "data");
    private static final DataPath OTHER_PATH = new DataPath(DataPath.VOLUMES_KIND, "shop", "other");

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

    @Test
    void aPendingPvcMakesARunPartialOnlyIfItHadData() {
        Run earlier = writeVerifiedRun(newRepository(), "earlier", "other", metadata(List.of(VOLUME_PATH), List.of()));
        ObjectNode next = Json.object();
        VolumeCoverage.addUnusableToMetadata(next, List.of(VOLUME_PATH, OTHER_PATH));

        VolumeCoverage.detectLostVolumes(next, List.of(earlier));

        assertThat(MissingResources.read(next))
                .extracting(BackupRun.MissingResource::resource)
                .containsExactly(VOLUME_PATH.toString());
    }

    @Test
    void retentionCountsForEachVolumeAndHoldsTheRunBeforeAReplacement() {
        Repository repository = newRepository();
        for (int number = 1; number <= 7; number++) {
            DataPath copied = number <= 4 ? VOLUME_PATH : OTHER_PATH;
            DataPath failed = number <= 4 ? OTHER_PATH : VOLUME_PATH;
            ObjectNode metadata = metadata(List.of(copied), List.of(failed));
            MissingResources.addToMetadata(metadata, new BackupRun.MissingResource(failed.toString(), "unreadable"));
            VolumeChanges.describe(metadata, copied, number == 1 ? "old" : "new", OptionalLong.empty());
            VolumeChanges.detect(metadata, repository.runs(), Instant.EPOCH);
            writeVerifiedRun(repository, Integer.toString(number), "other", metadata);
        }
        RetentionPolicy policy = new RetentionPolicy(2, null, ZoneOffset.UTC);

        assertThat(VolumeCoverage.expiredRuns(policy, repository.runs(), repository, Instant.EPOCH))
                .extracting(run -> run.id().name())
                .containsExactly("5");
        assertThat(VolumeCoverage.expiredRuns(
                        policy, repository.runs(), repository, Instant.EPOCH.plus(Duration.ofDays(8))))
                .extracting(run -> run.id().name())
                .containsExactly("5", "2", "1");
    }

    private static Repository newRepository() {
        return Repository.open(
                new InMemoryBlobStore(), KeyEncryptionKey.of(new byte[32]), InstantSource.fixed(Instant.EPOCH));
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
