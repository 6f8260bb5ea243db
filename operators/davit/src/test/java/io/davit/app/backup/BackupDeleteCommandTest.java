package io.davit.app.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.app.Davit;
import io.davit.model.json.Json;
import io.davit.repository.Repository;
import io.davit.repository.blobstore.FileBlobStore;
import io.davit.repository.crypto.KeyEncryptionKey;
import io.davit.repository.run.Origin;
import io.davit.repository.run.Run;
import io.davit.repository.run.RunId;
import io.davit.repository.run.RunWriter;
import io.davit.repository.run.Verification;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.node.ObjectNode;

class BackupDeleteCommandTest {

    @TempDir
    private Path temp;

    private Repository repository;

    @BeforeEach
    void open() throws IOException {
        byte[] key = KeyEncryptionKey.generateKeyBytes();
        Files.write(temp.resolve("key"), key);
        repository = Repository.open(
                new FileBlobStore(temp.resolve("location")), KeyEncryptionKey.of(key), InstantSource.system());
    }

    @AfterEach
    void close() {
        repository.close();
    }

    @Test
    void deletesAConfirmedRunAndKeepsTheLastVerifiedOne() {
        Run monday = write("west", "monday", Json.object());
        write("west", "tuesday", Json.object());

        assertThat(delete(1, "tuesday")).contains("add --yes");
        assertThat(delete(1, "sunday", "--yes")).contains("run \"sunday\" of shop/nightly not found");
        assertThat(delete(0, "tuesday", "--yes")).contains("Deleted shop/nightly/tuesday");
        assertThat(delete(1, "monday", "--yes")).contains("add --allow-last-verified");
        assertThat(repository.newestVerified("shop/nightly", _ -> {})).contains(monday);

        delete(0, "monday", "--yes", "--allow-last-verified");
        assertThat(repository.runs()).isEmpty();
    }

    @Test
    void requiresExplicitFlagsForSharedLocationsAndVolumeSnapshots() {
        ObjectNode snapshots = Json.object();
        snapshots.putArray("snapshots").add("disk");
        write("west", "monday", snapshots);
        write("west", "tuesday", Json.object());
        write("east", "monday", Json.object());

        assertThat(delete(1, "monday", "-y")).contains("add --cluster west");
        assertThat(delete(1, "monday", "-y", "--cluster=east")).contains("is of cluster west, not east");
        assertThat(delete(1, "monday", "-y", "--cluster=west")).contains("has volume snapshots");
        assertThat(delete(0, "monday", "-y", "--cluster=west", "--cascade=false"))
                .contains("remain in the cluster");
        assertThat(repository.runs()).map(run -> run.id().name()).containsExactlyInAnyOrder("tuesday", "monday@east");
    }

    private Run write(String cluster, String name, ObjectNode metadata) {
        try (RunWriter writer =
                repository.forCluster(_ -> new Origin(cluster, 0)).beginRun(new RunId("shop/nightly", name))) {
            writer.add("data", new byte[10]);
            Run run = writer.commit(metadata);
            repository.recordVerification(run.id(), new Verification(run.completed(), true, 1, "intact"));
            return repository.run(run.id()).orElseThrow();
        }
    }

    private String delete(int exitCode, String... words) {
        List<String> arguments = new ArrayList<>(List.of("backup", "delete", "shop/nightly"));
        arguments.addAll(List.of(words));
        arguments.addAll(List.of("--location=" + temp.resolve("location"), "--key-file=" + temp.resolve("key")));
        StringWriter output = new StringWriter();
        PrintWriter writer = new PrintWriter(output, true);
        int actual =
                Davit.commandLine("backup").setOut(writer).setErr(writer).execute(arguments.toArray(String[]::new));
        assertThat(actual).as(output.toString()).isEqualTo(exitCode);
        return output.toString();
    }
}
