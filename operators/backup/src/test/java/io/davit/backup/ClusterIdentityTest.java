package io.davit.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.crds.backup.BackupRun;
import io.davit.locations.location.ClusterIdentity;
import io.davit.locations.location.KnownRuns;
import io.davit.model.json.Json;
import io.davit.operator.client.ClusterClient;
import io.davit.repository.run.Origin;
import io.davit.repository.run.Run;
import io.davit.repository.run.RunId;
import io.davit.storage.Entry;
import io.davit.storage.ForwardingStore;
import io.davit.storage.Store;
import io.davit.storage.memory.CheckpointWriter;
import io.davit.storage.memory.MemoryStore;
import io.davit.storage.restore.Lineage;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class ClusterIdentityTest {

    private static List<Run> runsWrittenBy(String cluster, long revision) {
        return List.of(new Run(
                new RunId("shop/nightly", "monday"),
                Instant.EPOCH,
                Instant.EPOCH,
                0,
                0,
                0,
                Json.object().put("clusterUid", cluster).put("clusterRevision", revision),
                Optional.empty()));
    }

    @Test
    void assignsNewIdOnceForEachRecordedCopy() {
        try (Store store = MemoryStore.create()) {
            String original = idOn(store, true);
            Lineage.recordRestore(store);
            String copy = idOn(store, true);
            String restarted = idOn(store, true);
            Lineage.recordRestore(store);

            assertThat(copy).startsWith(original + ".").isEqualTo(restarted);
            assertThat(idOn(store, true)).startsWith(original + ".").isNotEqualTo(copy);
        }
    }

    @ParameterizedTest
    @CsvSource({"false, 3", "true, 1"})
    void aRevisionFromTheClockMeansARestoreUnlessTheStoreSkipsRevisions(
            boolean skipsRevisions, int expectedIds, @TempDir Path directory) {
        Store original = MemoryStore.create();
        String first = idOn(original, skipsRevisions);
        Store bumped = continuedAt(1_800_000_000_000_000L, original, directory.resolve("once"));
        String second = idOn(bumped, skipsRevisions);
        String third = idOn(continuedAt(1_800_002_000_000_000L, bumped, directory.resolve("twice")), skipsRevisions);

        assertThat(Stream.of(first, second, third).distinct()).hasSize(expectedIds);
    }

    /** Returns a store whose objects keep their revisions, as after a restore of etcd. */
    private static Store continuedAt(long revision, Store store, Path directory) {
        List<Entry> entries = store.list("", null, 0, 0).entries();
        try (CheckpointWriter writer = new CheckpointWriter(directory, revision, revision - 1)) {
            writer.writeCount(entries.size());
            entries.forEach(writer::writeEntry);
            writer.writeCount(0);
        }
        return MemoryStore.open(directory);
    }

    private static String idOn(Store store, boolean skipsRevisions) {
        Store keptOpen = new ForwardingStore(store) {
            @Override
            public boolean skipsRevisions() {
                return skipsRevisions;
            }

            @Override
            public void close() {}
        };
        try (TestServer server = new TestServer(keptOpen)) {
            return new ClusterIdentity(ClusterClient.of(server.adminClient(), Duration.ofSeconds(30)), "default")
                    .identify(List.of())
                    .cluster();
        }
    }

    @Test
    void assignsNewIdOnceAfterRevisionRollback() {
        try (TestServer server = new TestServer()) {
            ClusterClient api = ClusterClient.of(server.adminClient(), Duration.ofSeconds(30));
            ClusterIdentity identity = new ClusterIdentity(api, "default");
            String uid = server.adminClient()
                    .namespaces()
                    .withName("kube-system")
                    .get()
                    .getMetadata()
                    .getUid();
            Origin first = identity.identify(List.of());
            long ahead = first.revision() + 10_000;

            assertThat(first.cluster()).isEqualTo(uid);
            assertThat(identity.identify(runsWrittenBy(uid, first.revision())).cluster())
                    .isEqualTo(uid);
            assertThat(identity.identify(runsWrittenBy("another", ahead)).cluster())
                    .isEqualTo(uid);

            String clone = identity.identify(runsWrittenBy(uid, ahead)).cluster();

            assertThat(clone).startsWith(uid + ".");
            assertThat(new ClusterIdentity(api, "default")
                            .identify(runsWrittenBy(uid, ahead))
                            .cluster())
                    .isEqualTo(clone);
        }
    }

    @Test
    void givesUpAnIdThatItsCloneHasGivenUp() {
        try (TestServer server = new TestServer()) {
            ClusterIdentity identity = new ClusterIdentity(ClusterClient.of(server.adminClient()), "default");
            String id = identity.identify(List.of()).cluster();
            List<Run> runs = runsWrittenBy(id + ".0123abcd", 1);
            assertThat(identity.identify(runs).cluster()).isEqualTo(id);

            runs.getFirst().metadata().put("abandonedClusterUid", id);
            String next = identity.identify(runs).cluster();

            assertThat(next).startsWith(id + ".");
            assertThat(identity.identify(runs).cluster()).isEqualTo(next);
        }
    }

    @Test
    void recognizesItsOwnRunAfterARestartWithoutItsObject() {
        try (TestServer server = new TestServer()) {
            ClusterClient api = ClusterClient.of(server.adminClient());
            BackupRun object = new BackupRun();
            object.getMetadata().setUid("deleted-at-once");
            new ClusterIdentity(api, "default").recordStart(object, Instant.EPOCH);
            ClusterIdentity restarted = new ClusterIdentity(api, "default");
            String id = restarted.identify(List.of()).cluster();
            Function<String, String> idAfterRunOf = uid -> restarted
                    .identify(runsWrittenBy(id, 0), new KnownRuns(_ -> uid, Set.of(), Optional.of(Instant.MIN)))
                    .cluster();

            assertThat(idAfterRunOf.apply("deleted-at-once")).isEqualTo(id);
            assertThat(idAfterRunOf.apply("of-the-clone")).startsWith(id + ".");
        }
    }
}
