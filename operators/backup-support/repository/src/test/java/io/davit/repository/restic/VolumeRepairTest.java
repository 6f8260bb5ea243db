package io.davit.repository.restic;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.repository.Repository;
import io.davit.repository.run.Run;
import io.davit.repository.run.RunWriter;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class VolumeRepairTest {

    private final SampleLocation location = new SampleLocation();
    private final Repository repository = location.repository;

    @ParameterizedTest
    @ValueSource(strings = {"index/", "snapshots/", "davit/inventory"})
    void rebuildsLostMetadata(String lost) {
        Run run = location.backUp("first", "a", "b");
        assertThat(location.store
                        .files
                        .keySet()
                        .removeIf(file -> file.startsWith(location.resticRepository.toBlobName(lost))))
                .isTrue();

        repository.assessDamage();
        location.collectGarbageDaily(3);

        assertThat(repository.runs()).singleElement().matches(Run::isVerified);
        assertThat(location.resticRepository.list(lost)).hasSize(1);
        location.verify(run, true);
    }

    @Test
    void verifiesARunAgainOnceALaterOneHasStoredItsChunk() throws IOException {
        Run first = location.backUp("first", "a", "b");
        location.store.delete(location.packFileOf("a"));
        repository.assessDamage();
        assertThat(repository.runs())
                .singleElement()
                .matches(run -> !run.isIntactFor(SampleLocation.VOLUME_NAME) && run.isIntactFor("shop/other"));
        assertThat(isReadable(first)).isFalse();

        Run second = location.backUp("second", "a");
        assertThat(isReadable(first)).isTrue();
        repository.assessDamage();
        repository.delete(second.id());
        location.collectGarbageDaily(3);

        assertThat(repository.runs()).singleElement().matches(Run::isVerified);
        location.verify(first, true);
    }

    @Test
    void keepsTheOtherCopiesOfARunThatIsStillDamaged() {
        location.backUp("first", "a", "b");
        location.store.delete(location.packFileOf("a"));
        location.store.delete(location.packFileOf("b"));
        Run second = location.backUp("second", "a");

        repository.assessDamage();
        repository.delete(second.id());
        location.collectGarbageDaily(3);

        assertThat(repository.runs()).singleElement().matches(Run::hasFailedVerification);
        assertThat(location.store.files).containsKey(location.packFileOf("a"));
    }

    @Test
    void readsAnotherCopyOfAChunkWhoseCorruptionIsNotKnown() throws IOException {
        Run first = location.backUp("first", "a");
        location.flipBit("a");
        location.backUp("without", "b");
        assertThat(isReadable(first)).isFalse();

        location.backUp("again", "a");

        assertThat(isReadable(first)).isTrue();
    }

    @Test
    void salvagesThePackThatHasLostOnlyItsHeader() {
        Run run = location.backUp("first", "a");
        location.store.files.computeIfPresent(
                location.packFileOf("a"), (_, pack) -> Arrays.copyOf(pack, pack.length - 9));

        repository.assessDamage();

        assertThat(repository.runs()).singleElement().matches(Run::isVerified);
        location.verify(run, true);
    }

    @Test
    void verifiesARunAgainWhenItsOwnPackIsRecovered() {
        location.backUp("first", "a");
        Map<String, byte[]> replica = Map.copyOf(location.store.files);
        location.store.files.keySet().removeIf(file -> file.startsWith("packs/"));
        repository.assessDamage();
        assertThat(repository.runs()).singleElement().matches(run -> !run.isIntactFor(SampleLocation.VOLUME_NAME));

        replica.forEach((file, content) -> {
            if (file.startsWith("packs/")) {
                location.store.create(file, content);
            }
        });
        repository.assessDamage();

        assertThat(repository.runs()).singleElement().matches(Run::isVerified);
    }

    @Test
    void offersNoParentOnceInEachRereadPeriod() {
        int rereads = 0;
        for (int day = 0; day < 6; day++) {
            location.backUp("day-" + day, "a");
            location.now = location.now.plus(Duration.ofDays(1)).minusSeconds(120);
            try (RunWriter run = location.beginRun("next");
                    ResticRepositoryView view = run.beginVolume(SampleLocation.VOLUME_NAME)
                            .orElseThrow()
                            .openRereadingView(Duration.ofDays(3))) {
                rereads += view.list("snapshots/").isEmpty() ? 1 : 0;
            }
        }
        assertThat(rereads).isEqualTo(2);
    }

    private boolean isReadable(Run run) throws IOException {
        try (VolumeReader volume = location.openVolume(run)) {
            return volume.isReadable();
        }
    }
}
