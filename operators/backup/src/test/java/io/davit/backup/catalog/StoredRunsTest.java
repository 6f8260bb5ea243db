package io.davit.backup.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.crds.backup.BackupLocation;
import io.davit.crds.backup.StoredRun;
import io.davit.model.json.Json;
import io.davit.model.name.Names;
import io.davit.repository.run.Run;
import io.davit.repository.run.RunId;
import io.davit.repository.run.Verification;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class StoredRunsTest {

    private static Run newRun(String series, String name, int second, boolean passed) {
        Instant time = Instant.ofEpochSecond(second);
        return new Run(
                new RunId(series, name),
                time,
                time,
                1,
                (120 << 20) - 1,
                1,
                Json.object(),
                Optional.of(new Verification(time, passed, 1, "")));
    }

    @Test
    void keepsTheLastVerifiedRunOfEachBackupWithinTheLimit() {
        List<Run> runs = new ArrayList<>(
                List.of(newRun("shop/yearly", "old", 0, true), newRun("shop/hourly", "last-verified", 1, true)));
        IntStream.range(2, 5000).forEach(i -> runs.add(newRun("shop/hourly", "r" + i, i, false)));

        assertThat(StoredRuns.selectNewest(StoredRuns.toSpecs("offsite", runs), 4))
                .extracting(StoredRun.Spec::run)
                .containsExactlyInAnyOrder("old", "last-verified", "r4999", "r4998");
    }

    @Test
    void namesAndLabelsAreValidAndEtcdSnapshotsAreOmitted() {
        BackupLocation location = new BackupLocation();
        location.getMetadata().setName("offsite");
        String longName = "a.".repeat(126) + "a";
        List<Run> runs = List.of(
                newRun("shop/" + longName, longName, 0, true),
                newRun("shop/" + longName, longName + "@0a1b2c3d", 0, true),
                newRun("mail/" + longName, longName, 0, true),
                newRun("shop/etcd/hourly", "snapshot", 0, true));

        List<StoredRun> objects = StoredRuns.toSpecs("offsite", runs).stream()
                .map(run -> StoredRuns.toStoredRun(location, run))
                .toList();

        assertThat(objects).extracting(each -> each.getMetadata().getName()).doesNotHaveDuplicates();
        assertThat(objects).hasSize(3).allSatisfy(each -> {
            assertThat(Names.dns1123Subdomain(each.getMetadata().getName())).isEmpty();
            assertThat(each.getMetadata().getLabels())
                    .containsOnlyKeys("davit.io/backup-location", "davit.io/backup-namespace");
            assertThat(each.getSpec().size()).isEqualTo("120Mi");
        });
    }
}
