package io.davit.app.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.jimfs.Configuration;
import com.google.common.jimfs.Jimfs;
import io.davit.app.Davit;
import io.davit.etcd.change.ChangeSet;
import io.davit.etcd.datadir.DataDirectoryWriter;
import io.davit.etcd.datadir.InitialCluster;
import io.davit.etcd.datadir.RevisionHash;
import io.davit.etcd.member.KeyValueHash;
import io.davit.etcd.repository.EtcdSnapshotRepository;
import io.davit.etcd.repository.RecoveryPointResolver;
import io.davit.etcd.repository.RecoveryTarget;
import io.davit.etcd.repository.Takeovers;
import io.davit.etcdfile.EtcdDatabase;
import io.davit.etcdfile.Finding;
import io.davit.model.json.Json;
import io.davit.repository.Repository;
import io.davit.repository.blobstore.FileBlobStore;
import io.davit.repository.crypto.KeyEncryptionKey;
import io.davit.repository.run.Origin;
import io.davit.repository.run.Run;
import io.davit.repository.run.RunId;
import io.davit.repository.run.RunReader;
import io.davit.repository.run.RunWriter;
import io.davit.repository.run.Verification;
import io.davit.storage.Archive;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import tools.jackson.databind.node.ObjectNode;

class EtcdCommandTest {

    private static final Path RECORDED_SNAPSHOT =
            Path.of("../../framework/storage/etcd-file/src/test/resources/io/davit/etcdfile/etcd-3.6.db.gz");

    private static final long AHEAD_OF_THE_CLOCK = 9_000_000_000_000_000L;

    private final StringWriter output = new StringWriter();
    private long revision;

    @AutoClose
    private final FileSystem windowsFileSystem = Jimfs.newFileSystem(Configuration.windows());

    @TempDir
    private Path temp;

    @BeforeEach
    void storeSnapshot() throws IOException {
        Path file = temp.resolve("snapshot");
        try (InputStream recorded = new GZIPInputStream(Files.newInputStream(RECORDED_SNAPSHOT))) {
            Files.copy(recorded, file);
        }
        try (EtcdDatabase snapshot = EtcdDatabase.open(file)) {
            revision = snapshot.revision();
        }
        byte[] key = KeyEncryptionKey.generateKeyBytes();
        Files.write(temp.resolve("key"), key);
        RunId id = new RunId("shop/etcd/main", "first");
        try (Repository repository = Repository.open(
                        new FileBlobStore(temp.resolve("copies")),
                        KeyEncryptionKey.of(key),
                        InstantSource.fixed(Instant.parse("2026-03-01T12:00:00.5Z")));
                RunWriter writer = repository.beginRun(id);
                InputStream content = Files.newInputStream(file)) {
            writer.add("snapshot.db", content);
            ObjectNode metadata = Json.object();
            metadata.putObject("etcd").put("revision", revision);
            writer.commit(metadata);
            repository.recordVerification(id, new Verification(Instant.now(), true, 1, "restored"));
        }
    }

    private int run(String... arguments) {
        output.getBuffer().setLength(0);
        List<String> all = new ArrayList<>(List.of("etcd"));
        all.addAll(List.of(arguments));
        all.addAll(List.of(
                "--location",
                temp.resolve("copies").toString(),
                "--key-file",
                temp.resolve("key").toString()));
        CommandLine command = Davit.commandLine("etcd")
                .registerConverter(
                        Path.class, path -> path.startsWith("C:") ? windowsFileSystem.getPath(path) : Path.of(path));
        command.setOut(new PrintWriter(output));
        command.setErr(new PrintWriter(output));
        return command.execute(all.toArray(String[]::new));
    }

    @Test
    void restoresOnWindows() {
        assertThat(run("restore", "--data-dir", "C:\\My Snapshots\\data"))
                .as(output::toString)
                .isZero();

        assertThat(windowsFileSystem.getPath("C:\\My Snapshots\\data\\member\\snap\\db"))
                .isNotEmptyFile();
    }

    @Test
    void listsAndRestoresWithoutACluster() {
        assertThat(run("list")).isZero();
        assertThat(output.toString().lines())
                .last()
                .asString()
                .startsWith("shop/main")
                .endsWith("yes");

        String data = temp.resolve("data").toString();
        assertThat(run("restore", "--data-dir", data)).as(output.toString()).isZero();
        assertThat(output.toString()).contains("Restored revision " + revision + " from shop/main first into " + data);
        assertThat(temp.resolve("data/member/snap/db")).isNotEmptyFile();
        assertThat(run("restore", "--data-dir", data)).isEqualTo(1);
        assertThat(output.toString()).contains("already exists: stop etcd and move it aside");
    }

    /** Replaces the repository with one that release 1271ef77 wrote: a snapshot of revision 2, and changes up to 7. */
    private void installLegacyRepository() throws IOException {
        installRepository("etcd-1271ef77.zip", new byte[32]);
    }

    /** Replaces the repository with the one that {@code releases/aad822a5/README.md} describes. */
    private void installRepositoryWithoutSamples() throws IOException {
        installRepositoryOf("aad822a5");
    }

    private void installRepositoryOf(String release) throws IOException {
        String folder = "/releases/" + release;
        try (InputStream key = Objects.requireNonNull(getClass().getResourceAsStream(folder + "/backup.key"))) {
            installRepository(folder + "/etcd.zip", key.readAllBytes());
        }
    }

    private void installRepository(String resource, byte[] key) throws IOException {
        Archive.delete(temp.resolve("copies"));
        Files.write(temp.resolve("key"), key);
        try (ZipInputStream zip =
                new ZipInputStream(Objects.requireNonNull(getClass().getResourceAsStream(resource)))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                Path file = temp.resolve("copies").resolve(entry.getName());
                if (!entry.isDirectory()) {
                    Files.createDirectories(file.getParent());
                    Files.copy(zip, file);
                }
            }
        }
    }

    /** Restores into a new directory, and returns the keys with their values. */
    private List<String> restoreKeys(String... arguments) throws IOException {
        try (EtcdDatabase restored = EtcdDatabase.open(restore(arguments).resolve("member/snap/db"))) {
            return keysOf(restored);
        }
    }

    private static List<String> keysOf(EtcdDatabase database) {
        return database.list("", 0).stream()
                .map(entry -> entry.key() + "=" + new String(entry.value(), StandardCharsets.UTF_8))
                .toList();
    }

    private Path restore(String... arguments) throws IOException {
        Path data = Files.createTempDirectory(temp, "data");
        List<String> all = new ArrayList<>(List.of("restore", "--data-dir", data.toString()));
        all.addAll(List.of(arguments));
        assertThat(run(all.toArray(String[]::new))).as(output::toString).isZero();
        return data;
    }

    @Test
    void restoresTheChangeLogOfAReleaseWithoutSamples() throws IOException {
        installRepositoryWithoutSamples();

        assertThat(restoreKeys()).containsExactly("kept=3", "leased=1");
        assertThat(output.toString()).contains("Restored revision 8").doesNotContain("Warning");
        assertThat(restoreKeys("--to-time", "2026-03-01T12:00:18Z")).containsExactly("gone=0", "kept=1", "leased=1");
        assertThat(run("restore", "--data-dir", temp.resolve("gap").toString(), "--to-time", "2026-03-01T12:00:28Z"))
                .isOne();
        assertThat(output.toString()).contains("not recorded when the changes after revision 7");
    }

    @Test
    void restoresToTheTimesThatReleaseAe011381Sampled() throws IOException {
        installRepositoryOf("ae011381");

        assertThat(restoreKeys()).containsExactly("kept=2");
        assertThat(restoreKeys("--to-time", "2026-03-01T12:00:10Z")).containsExactly("gone=0", "kept=1");
        assertThat(output.toString())
                .contains("This is the state at 2026-03-01T12:00:10Z")
                .doesNotContain("or earlier", "Warning");
        assertThat(restoreKeys("--to-time", "2026-03-01T12:00:17Z")).containsExactly("kept=1");
        assertThat(run("restore", "--data-dir", temp.resolve("gap").toString(), "--to-time", "2026-03-01T12:00:26Z"))
                .isOne();
        assertThat(output.toString()).contains("which can be restored is 2026-03-01T12:00:1");
    }

    @Test
    void restoresLegacyChangeLogButNotToAPointInTime() throws IOException {
        installLegacyRepository();

        List<String> keys = restoreKeys();
        assertThat(output.toString()).contains("Restored revision 7", "a time that was not recorded");
        try (Repository repository = Repository.openExisting(
                new FileBlobStore(temp.resolve("copies")), KeyEncryptionKey.of(new byte[32]), InstantSource.system())) {
            try (EtcdDatabase history = replayWithHistory(repository)) {
                KeyValueHash original = new KeyValueHash(7, -1, 1750484124);
                assertThat(RevisionHash.compute(history, original).hash()).isEqualTo(original.hash());
                assertThat(keys).isNotEmpty().isEqualTo(keysOf(history));
            }
            Instant later = repository.runs().getFirst().started().plusSeconds(3600);
            assertThatThrownBy(() -> new RecoveryPointResolver(repository, "shop/etcd/main")
                            .find(new RecoveryTarget(null, null, later), later))
                    .hasMessageContaining("not recorded when the changes after revision 2");
        }
    }

    private EtcdDatabase replayWithHistory(Repository repository) throws IOException {
        Run run = repository.runs().getFirst();
        Path file = temp.resolve("legacy.db");
        try (RunReader reader = repository.openRun(run.id());
                InputStream content = reader.open(reader.entries().findFirst().orElseThrow())) {
            Files.copy(content, file);
        }
        try (EtcdDatabase snapshot = EtcdDatabase.open(file)) {
            ChangeSet changes =
                    EtcdSnapshotRepository.changeLog(repository, run).changesAfter(snapshot.revision(), Long.MAX_VALUE);
            DataDirectoryWriter.forVerification(snapshot, changes, InitialCluster.parse("m=http://127.0.0.1:2380", ""))
                    .write("m", temp.resolve("history"));
        }
        return EtcdDatabase.open(temp.resolve("history/member/snap/db"));
    }

    @Test
    void warnsWhereAReleaseWithoutSamplesCannotProveTheTime() throws IOException {
        installRepositoryWithoutSamples();

        restore("--to-time", "2026-03-01T12:00:18Z");
        assertThat(output.toString())
                .containsPattern("This is the state at 2026-03-01T12:00:16.\\d+Z or earlier")
                .contains("Warning: an earlier release recorded this period", "2026-03-01T12:00:18Z may be missing");
        restore("--to-time", "2026-03-02T00:00:00Z");
        assertThat(output.toString()).contains("Restored revision 8", "Warning: an earlier release");

        assertThat(run("restore", "--data-dir", temp.resolve("gap").toString(), "--to-time", "2026-03-01T12:00:28Z"))
                .isOne();
        assertThat(output.toString()).contains("which can be restored is 2026-03-01T12:00:23Z");
        assertThat(restoreKeys("--to-time", "2026-03-01T12:00:23Z")).containsExactly("kept=2", "leased=1");
    }

    private Repository openRepository(InstantSource clock) throws IOException {
        return Repository.open(
                new FileBlobStore(temp.resolve("copies")),
                KeyEncryptionKey.of(Files.readAllBytes(temp.resolve("key"))),
                clock);
    }

    /** Stores the recorded snapshot once more, as if a cluster had taken it at a time and revision. */
    private void storeSnapshotOf(String cluster, RunId id, String time, long claimedRevision) throws IOException {
        try (Repository repository = openRepository(InstantSource.fixed(Instant.parse(time)))
                        .forCluster(_ -> new Origin(cluster, 1));
                RunWriter writer = repository.beginRun(id)) {
            writer.add("snapshot.db", Files.readAllBytes(temp.resolve("snapshot")));
            ObjectNode metadata = Json.object();
            metadata.putObject("etcd")
                    .put("revision", claimedRevision)
                    .put("history", cluster)
                    .put("version", "3.6.4")
                    .put("reachedBy", time)
                    .put("heldUntil", time);
            writer.commit(metadata);
            repository.recordVerification(id, new Verification(Instant.now(), true, 1, "restored"));
        }
    }

    @Test
    void continuesAboveARestoreThatWasNeverRecorded() throws IOException {
        long first = continuedRevision(restore());

        assertThat(first).isGreaterThan(revision + 1_000_000_000);
        assertThat(continuedRevision(restore())).isGreaterThan(first);
    }

    private static long continuedRevision(Path data) throws IOException {
        try (EtcdDatabase restored = EtcdDatabase.open(data.resolve("member/snap/db"))) {
            return restored.compactedRevision();
        }
    }

    @Test
    void continuesAboveTheRevisionsOfALaterTimeline() throws IOException {
        storeSnapshotOf(
                "restored",
                new RunId("shop/etcd/snapshot/manual", "manual"),
                "2026-03-02T00:00:00Z",
                AHEAD_OF_THE_CLOCK);

        Path data = restore("shop/main");

        assertThat(output.toString()).contains("continues from revision " + (AHEAD_OF_THE_CLOCK + 1_000_000_000));
        try (EtcdDatabase restored = EtcdDatabase.open(data.resolve("member/snap/db"))) {
            assertThat(restored.compactedRevision()).isEqualTo(AHEAD_OF_THE_CLOCK + 1_000_000_000);
            assertThat(restored.verify()).extracting(Finding::kind).containsExactly(Finding.Kind.NO_CHECKSUM);
        }
        restore("shop/main", "--continue-from", "1000000000");
        assertThat(output.toString()).contains("Warning: the location has recorded revision " + AHEAD_OF_THE_CLOCK);
        assertThat(run("restore", "shop/main", "--data-dir", temp.resolve("low").toString(), "--continue-from", "1"))
                .isEqualTo(2);
    }

    /** Returns the IDs of the members, from which etcd derives the cluster ID. */
    private List<String> restoreMember(String name, String arguments) throws IOException {
        String cluster = " --initial-cluster m1=http://127.0.0.1:1,m2=http://127.0.0.1:2 --name ";
        Path data = restore((arguments + cluster + name).split(" ", -1));
        List<String> ids = new ArrayList<>();
        try (EtcdDatabase restored = EtcdDatabase.open(data.resolve("member/snap/db"))) {
            restored.forEachEntry("members", (id, _) -> ids.add(new String(id, StandardCharsets.UTF_8)));
        }
        assertThat(ids).hasSize(2);
        return ids;
    }

    @Test
    void formsAClusterOnlyFromMembersWithTheSameState() throws IOException {
        installRepositoryWithoutSamples();

        List<String> first = restoreMember("m1", "--to-time 2026-03-01T12:00:18Z");
        String same = output.toString()
                .strip()
                .replaceFirst("(?s).*Restore the other members to the same point: (\\V+).*", "$1");
        assertThat(same).startsWith("shop/main first --to-revision 5 --continue-from ");
        String later = same.replace("--to-revision 5", "--to-revision 6");

        assertThat(restoreMember("m2", same)).isEqualTo(first);
        assertThat(restoreMember("m2", later)).doesNotContainAnyElementsOf(first);
        assertThat(restoreMember("m1", "--to-revision 5")).doesNotContainAnyElementsOf(first);
        assertThat(restoreMember("m2", same + " --initial-cluster-token mine"))
                .doesNotContainAnyElementsOf(restoreMember("m1", later + " --initial-cluster-token mine"));
    }

    @Test
    void requiresTheFirstMembersRevisionForTheOthers() {
        String data = temp.resolve("data").toString();
        String cluster = "m1=http://127.0.0.1:1,m2=http://127.0.0.1:2";

        assertThat(run("restore", "--data-dir", data, "--name", "m2", "--initial-cluster", cluster))
                .isEqualTo(2);
        assertThat(output.toString()).contains("restore m1 first", "--continue-from");
        assertThat(temp.resolve("data")).doesNotExist();
    }

    @Test
    void treatsTakenOverSnapshotsAsThoseOfTheirSuccessor() throws IOException {
        String series = "shop/etcd/main";
        storeSnapshotOf("lost", new RunId(series, "lost-1"), "2026-03-02T01:00:00Z", revision);
        storeSnapshotOf("lost", new RunId(series, "lost-2"), "2026-03-02T02:00:00Z", revision);
        storeSnapshotOf("heir", new RunId(series, "heir-1"), "2026-03-02T03:00:00Z", revision);
        String data = temp.resolve("data").toString();
        assertThat(run("restore", "--data-dir", data, "--to-time", "2026-03-02T01:00:00Z"))
                .isOne();
        assertThat(output.toString())
                .contains("several clusters", "lost-1 (cluster lost", "none of cluster heir is old enough")
                .doesNotContain("lost-2");

        try (Repository repository = openRepository(InstantSource.system())) {
            Takeovers.record(repository, series, "heir", List.of("lost"), Instant.parse("2026-03-02T04:00:00Z"));
        }

        restore();
        assertThat(output.toString()).contains("from shop/main heir-1", "the state at 2026-03-02T03:00:00Z");
        restore("--to-time", "2026-03-02T01:00:00Z");
        assertThat(output.toString()).contains("from shop/main lost-1").doesNotContain("Warning");
        assertThat(run("restore", "--data-dir", data, "--to-time", "2026-03-02T02:30:00Z"))
                .isOne();
        assertThat(output.toString()).contains("which can be restored is 2026-03-02T02:00:00Z");

        storeSnapshotOf("lost", new RunId(series, "lost-3"), "2026-03-02T05:00:00Z", revision);
        assertThat(run("restore", "--data-dir", data)).isOne();
        assertThat(output.toString()).contains("several clusters", "lost-3", "heir-1");
    }

    @Test
    void requiresTargetRevisionForCorruptChangeLog() throws IOException {
        installLegacyRepository();
        Path link = temp.resolve("copies/journals/adf10c530515f7af-b92f6e68ed294c43-0000000000000006");
        byte[] content = Files.readAllBytes(link);
        content[content.length - 1] ^= 1;
        Files.write(link, content);
        String data = temp.resolve("data").toString();

        assertThat(run("restore", "--data-dir", data)).isEqualTo(1);
        assertThat(output.toString()).contains("are damaged", link.toString(), "The last intact revision is 6");
        assertThat(temp.resolve("data")).doesNotExist();
        assertThat(run("list")).isZero();
        assertThat(output.toString()).contains("Warning: shop/main first: the changes after revision 6 are damaged");
        assertThat(run("restore", "--data-dir", data, "--to-revision", "6")).isZero();
        assertThat(output.toString()).contains("Restored revision 6");
    }

    @Test
    void restoresToEarliestListedTime() {
        String data = temp.resolve("data").toString();
        assertThat(run("list")).isZero();
        assertThat(output.toString()).containsPattern("UP TO +EARLIEST +LATEST");
        Instant earliest =
                Instant.parse(output.toString().lines().toList().get(1).split(" +", -1)[5]);

        assertThat(run(
                        "restore",
                        "--data-dir",
                        data,
                        "--to-time",
                        earliest.minusSeconds(1).toString()))
                .isEqualTo(1);
        assertThat(output.toString()).contains("no verified snapshot at or before");
        assertThat(run("restore", "--data-dir", data, "--to-time", "2026-03-01T12:00"))
                .isEqualTo(2);
        assertThat(output.toString()).contains("must be a time with its zone");
        assertThat(run("restore", "--data-dir", data, "--to-time", earliest.toString(), "--to-revision", "1"))
                .isEqualTo(2);
        assertThat(run("restore", "--data-dir", data, "--to-time", earliest.toString()))
                .as(output.toString())
                .isZero();
    }

    @Test
    void rejectsAmbiguousSnapshotsOfSeveralClusters() throws IOException {
        for (String cluster : List.of("production", "rehearsal")) {
            RunId id = new RunId("shop/etcd/main", "of-" + cluster);
            try (Repository repository = Repository.open(
                                    new FileBlobStore(temp.resolve("copies")),
                                    KeyEncryptionKey.of(Files.readAllBytes(temp.resolve("key"))),
                                    InstantSource.system())
                            .forCluster(_ -> new Origin(cluster, 1));
                    RunWriter writer = repository.beginRun(id)) {
                writer.add("snapshot.db", Files.readAllBytes(temp.resolve("snapshot")));
                ObjectNode metadata = Json.object();
                metadata.putObject("etcd").put("revision", revision).put("history", id.name());
                writer.commit(metadata);
                repository.recordVerification(id, new Verification(Instant.now(), true, 1, "restored"));
            }
        }
        String data = temp.resolve("data").toString();

        assertThat(run("restore", "--data-dir", data)).isOne();
        assertThat(output.toString()).contains("of-production (cluster production", "of-rehearsal (cluster rehearsal");
        assertThat(run("list")).isZero();
        assertThat(output.toString()).contains("CLUSTER").containsPattern("yes +production");
        assertThat(run("restore", "shop/main", "of-production", "--data-dir", data))
                .as("%s", output)
                .isZero();

        try (Repository production = Repository.open(
                        new FileBlobStore(temp.resolve("copies")),
                        KeyEncryptionKey.of(Files.readAllBytes(temp.resolve("key"))),
                        InstantSource.system())
                .forCluster(_ -> new Origin("production", 1))) {
            assertThat(new RecoveryPointResolver(production, "shop/etcd/main")
                            .find(new RecoveryTarget(null, null, null), Instant.now())
                            .run()
                            .id()
                            .name())
                    .isEqualTo("of-production");
        }
    }

    @Test
    void reportsInvalidArguments() {
        String data = temp.resolve("data").toString();
        assertThat(run("restore", "other", "--data-dir", data)).isEqualTo(1);
        assertThat(output.toString()).contains("no snapshots of default/other found");
        assertThat(run("restore", "--data-dir", data, "--initial-cluster", "m1=10.0.0.1"))
                .isEqualTo(1);
        assertThat(output.toString()).contains("'m1=10.0.0.1' is not a valid member: use NAME=URL");
        assertThat(run("restore", "--data-dir", data, "--to-revision", "1")).isEqualTo(1);
        assertThat(output.toString()).contains("shop/main has no verified snapshot at or before revision 1");
        assertThat(run("restore", "--data-dir", data, "--bump-revision", "0")).isEqualTo(2);
        assertThat(temp.resolve("data")).doesNotExist();
    }
}
