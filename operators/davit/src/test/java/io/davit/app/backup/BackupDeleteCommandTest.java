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
    void requiresConfirmationAndProtectsLastVerifiedRun() {
        Run monday = writeVerifiedRun("west", "monday", Json.object());
        writeVerifiedRun("west", "tuesday", Json.object());

        assertThat(runDelete(1, "tuesday")).contains("add --yes");
        assertThat(runDelete(1, "sunday", "--yes")).contains("run \"sunday\" of shop/nightly not found");
        assertThat(runDelete(0, "tuesday", "--yes")).contains("Deleted shop/nightly/tuesday");
        assertThat(runDelete(1, "monday", "--yes")).contains("add --allow-last-verified");
        assertThat(repository.findNewestVerifiedRun("shop/nightly", _ -> {})).contains(monday);

        runDelete(0, "monday", "--yes", "--allow-last-verified");
        assertThat(repository.runs()).isEmpty();
    }

    @Test
    void requiresClusterAndCascadeFlagsWhenAmbiguous() {
        ObjectNode snapshots = Json.object();
        snapshots.putArray("snapshots").add("disk");
        writeVerifiedRun("west", "monday", snapshots);
        writeVerifiedRun("west", "tuesday", Json.object());
        writeVerifiedRun("east", "monday", Json.object());

        assertThat(runDelete(1, "monday", "-y")).contains("add --cluster west");
        assertThat(runDelete(1, "monday", "-y", "--cluster=east")).contains("is of cluster west, not east");
        assertThat(runDelete(1, "monday", "-y", "--cluster=west")).contains("has volume snapshots");
        assertThat(runDelete(0, "monday", "-y", "--cluster=west", "--cascade=false"))
                .contains("remain in the cluster");
        assertThat(repository.runs()).map(run -> run.id().name()).containsExactlyInAnyOrder("tuesday", "monday@east");
    }

    private Run writeVerifiedRun(String cluster, String name, ObjectNode metadata) {
        try (RunWriter writer =
                repository.forCluster(_ -> new Origin(cluster, 0)).beginRun(new RunId("shop/nightly", name))) {
            writer.add("data", new byte[10]);
            Run run = writer.commit(metadata);
            repository.recordVerification(run.id(), new Verification(run.completed(), true, 1, "intact"));
            return repository.findRun(run.id()).orElseThrow();
        }
    }

    private String runDelete(int exitCode, String... args) {
        List<String> arguments = new ArrayList<>(List.of("backup", "delete", "shop/nightly"));
        arguments.addAll(List.of(args));
        arguments.addAll(List.of("--location=" + temp.resolve("location"), "--key-file=" + temp.resolve("key")));
        StringWriter output = new StringWriter();
        PrintWriter writer = new PrintWriter(output, true);
        int actual =
                Davit.commandLine("backup").setOut(writer).setErr(writer).execute(arguments.toArray(String[]::new));
        assertThat(actual).as(output.toString()).isEqualTo(exitCode);
        return output.toString();
    }
}
