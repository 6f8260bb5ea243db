package io.davit.app.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.app.Davit;
import io.davit.model.json.Json;
import io.davit.repository.Repository;
import io.davit.repository.blobstore.FileBlobStore;
import io.davit.repository.crypto.KeyEncryptionKey;
import io.davit.repository.run.RunId;
import io.davit.repository.run.RunWriter;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.node.ObjectNode;

class BackupDescribeCommandTest {

    @Test
    void showsTheStoredWarnings(@TempDir Path temp) throws IOException {
        byte[] key = KeyEncryptionKey.generateKeyBytes();
        Path keyFile = Files.write(temp.resolve("key"), key);
        Path location = temp.resolve("location");
        ObjectNode metadata = Json.object();
        metadata.putArray("fileWarnings").add("logo.png changed");
        try (Repository repository =
                        Repository.open(new FileBlobStore(location), KeyEncryptionKey.of(key), InstantSource.system());
                RunWriter writer = repository.beginRun(new RunId("default/nightly", "monday"))) {
            writer.commit(metadata);
        }
        StringWriter out = new StringWriter();

        int exitCode = Davit.commandLine("backup")
                .setOut(new PrintWriter(out))
                .execute("backup", "describe", "nightly", "monday", "--location=" + location, "--key-file=" + keyFile);

        assertThat(exitCode).isZero();
        assertThat(out.toString().lines()).containsSequence("Warnings:", "  logo.png changed", "Contents:");
    }
}
