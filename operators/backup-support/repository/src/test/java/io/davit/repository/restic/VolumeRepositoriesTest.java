package io.davit.repository.restic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.model.json.Json;
import io.davit.repository.Repository;
import io.davit.repository.error.RepositoryException;
import io.davit.repository.restic.format.FormatException;
import io.davit.repository.run.Run;
import io.davit.repository.run.RunWriter;
import io.davit.repository.run.Verification;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ObjectNode;

class VolumeRepositoriesTest {

    private final SampleLocation location = new SampleLocation();
    private final Repository repository = location.repository;

    @Test
    void verificationReadsNewDataAndChecksThatReusedDataExists() {
        location.backUp("first", "old");
        location.readFileNames.clear();
        Run second = location.backUp("second", "old", "new");
        assertThat(location.readFileNames)
                .contains(location.packFileOf("new"))
                .doesNotContain(location.packFileOf("old"));

        location.store.delete(location.packFileOf("old"));
        assertThatThrownBy(() -> location.verify(second, false))
                .hasMessageContaining(location.packFileOf("old") + " is missing");
        repository.assessDamage();
        assertThat(repository.runs()).hasSize(2).noneMatch(Run::isVerified);
    }

    @Test
    void packsAreReadBackOnceDuringTheUpload() {
        try (RunWriter run = location.beginRun("first")) {
            location.upload(run, "new").finish(0);
            assertThat(location.readFileNames).contains(location.packFileOf("new"));

            location.readFileNames.clear();
            location.commitAndVerify(run);
            assertThat(location.readFileNames).doesNotContain(location.packFileOf("new"));
        }
    }

    @Test
    void failsVerificationWhenStoreCorruptsPack() {
        location.corruptNextPack = true;

        assertThatThrownBy(() -> location.backUp("first", "a", "b"))
                .hasMessageContaining(location.packFileOf("a") + " is damaged");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void reusesAndVerifiesPacksOfInterruptedRun(boolean committed) {
        location.backUp("first", "old");
        location.corruptNextPack = true;
        try (RunWriter run = location.beginRun("interrupted")) {
            VolumeWriter volume = location.upload(run, "new");
            if (committed) {
                volume.finish(0);
                // As an earlier release verifies it, without reading its volumes.
                repository.recordVerification(
                        run.commit(Json.object()).id(), new Verification(location.now, true, 1, ""));
            }
        }
        String uploaded = location.packFileOf("new");
        location.collectGarbageDaily(2);

        assertThatThrownBy(() -> location.backUp("next", "new")).hasMessageContaining(uploaded + " is damaged");
    }

    @Test
    void scrubDetectsCorruptPackAndRepairedPackPassesVerification() {
        Run run = location.backUp("first", "a", "b", "c");
        location.flipBit("b");
        List<RepositoryException> exceptions = new ArrayList<>();
        for (int days : new int[] {1, 0, 4, 2}) {
            location.now = location.now.plus(Duration.ofDays(days));
            exceptions.addAll(repository.scrub(SampleLocation.SERIES, 7));
        }
        assertThat(exceptions).singleElement().asString().contains(location.packFileOf("b"));
        repository.assessDamage();
        assertThat(repository.runs()).noneMatch(Run::isVerified);

        location.flipBit("b");
        location.verify(run, true);
        assertThat(repository.findCorruption()).isEmpty();
    }

    @Test
    void gcOfDeletedVolumeKeepsOnlyConfigAndKey() {
        repository.delete(location.backUp("first", "old").id());
        try (RunWriter run = location.beginRun("interrupted")) {
            location.upload(run, "new");
        }
        location.collectGarbageDaily(5);

        assertThat(location.resticRepository.list("").keySet())
                .hasSize(2)
                .allMatch(file -> file.equals("config") || file.startsWith("keys/"));
    }

    @Test
    void reusedDataSurvivesConcurrentDeletionOfItsRun() {
        Run first = location.backUp("first", "reused", "removed");
        try (RunWriter writer = location.beginRun("second")) {
            VolumeWriter volume = location.upload(writer, "reused", "new");
            repository.delete(first.id());
            assertThat(repository.collectGarbage().markedFiles()).isPositive();
            volume.finish(0);
            location.commitAndVerify(writer);
        }
        String uploaded = location.packFileOf("new");
        location.backUp("third", "new");
        location.collectGarbageDaily(3);

        assertThat(repository.findCorruption()).isEmpty();
        assertThat(location.packFileOf("new")).isEqualTo(uploaded);
        assertThat(location.store.files).doesNotContainKey(location.packFileOf("removed"));
    }

    @Test
    void doesNotReusePackMarkedForDeletion() {
        repository.delete(location.backUp("first", "file").id());
        String condemned = location.packFileOf("file");
        repository.collectGarbage();
        location.backUp("second", "file");

        assertThat(location.packFileOf("file")).isNotEqualTo(condemned);
    }

    @ParameterizedTest
    @ValueSource(strings = {"index/", "snapshots/", "davit/inventory"})
    void reportsLostMetadataAndKeepsFilesReadable(String lost) {
        Run run = location.backUp("first", "a", "b");
        location.store.files.keySet().removeIf(file -> file.startsWith(location.resticRepository.toBlobName(lost)));
        location.collectGarbageDaily(3);

        assertThat(repository.findCorruption()).singleElement().asString().contains(lost);
        assertThat(listPaths(run)).containsExactly("", "a", "b");
        assertThat(location.store.files).containsKey(location.packFileOf("a"));
    }

    @Test
    void streamsADirectoryListingThatIsLargerThanAChunk() {
        try (RunWriter run = location.beginRun("first")) {
            VolumeWriter volume = location.upload(run, "a");
            location.addSnapshot(volume, "{\"nodes\":[" + " ".repeat(9 << 20) + "{\"name\":\"last\"}]}");
            volume.finish(0);

            assertThat(listPaths(location.commitAndVerify(run))).containsExactly("", "last");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'name':'..'}",
                "{'name':'a/b'}",
                "{'name':'a','type':'dir'}",
                "{'name':'a','content':['ABSENT']}",
                "{'name':'a','uid':'x'}",
                "{"
            })
    void rejectsAnInvalidOrIncompleteSnapshot(String node) {
        try (RunWriter run = location.beginRun("first")) {
            VolumeWriter volume = location.upload(run, "a");
            location.addSnapshot(
                    volume, "{\"nodes\":[" + node.replace('\'', '"').replace("ABSENT", "0".repeat(64)) + "]}");

            assertThatThrownBy(() -> volume.finish(0)).isInstanceOf(FormatException.class);
        }
    }

    @Test
    void limitsDirectoryNestingDepth() {
        assertThat(backUpNestedDirectories(60).name()).isEqualTo(SampleLocation.VOLUME_NAME);
        assertThatThrownBy(() -> backUpNestedDirectories(100)).hasMessageContaining("too deep");
    }

    /** Each level has two equal directories. */
    private StoredVolume backUpNestedDirectories(int depth) {
        try (RunWriter run = location.beginRun("nested")) {
            VolumeWriter volume = location.upload(run, "a");
            String tree = "{\"nodes\":[]}";
            for (int level = 0; level < depth; level++) {
                String subtree = location.addBlob(volume, tree, true).toString();
                ObjectNode parent = Json.object();
                Stream.of("a", "b")
                        .forEach(name -> parent.withArrayProperty("nodes")
                                .addObject()
                                .put("name", name.repeat(50))
                                .put("type", "dir")
                                .put("subtree", subtree));
                tree = parent.toString();
            }
            location.addSnapshot(volume, tree);
            return volume.finish(0);
        }
    }

    private List<String> listPaths(Run run) {
        List<String> paths = new ArrayList<>();
        try (VolumeReader volume = location.openVolume(run)) {
            volume.forEachFile(List.of(), file -> paths.add(file.path()), (_, damage) -> {
                throw damage;
            });
        }
        return paths;
    }
}
