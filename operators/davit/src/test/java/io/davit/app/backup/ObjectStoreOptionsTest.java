package io.davit.app.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.app.Davit;
import io.davit.repository.RepositoryFixture;
import io.davit.repository.blobstore.AzureBlobStore;
import io.davit.repository.blobstore.AzureCredentials;
import io.davit.repository.blobstore.Azurite;
import io.davit.repository.blobstore.BlobStore;
import io.davit.repository.blobstore.FakeGcsServer;
import io.davit.repository.blobstore.FileBlobStore;
import io.davit.repository.blobstore.GcsBlobStore;
import io.davit.repository.blobstore.GcsCredentials;
import io.davit.repository.blobstore.LocalHttpsServer;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The commands read a released repository that was copied to Azure Blob Storage or Google Cloud Storage. */
class ObjectStoreOptionsTest {

    private static final Path FIXTURE = Path.of("../backup-support/repository/src/test/resources/releases/1271ef77");
    private static final String KEY_FILE = FIXTURE.resolve("backup.key").toString();

    @TempDir
    private Path directory;

    @Test
    @Tag("e2e")
    void readsFromGcsWithACredentialFile() throws Exception {
        try (FakeGcsServer server = new FakeGcsServer()) {
            Path credentials = server.writeWorkloadIdentityConfig(directory, FakeGcsServer.SERVICE_ACCOUNT_TOKEN);
            uploadFixture(
                    new GcsBlobStore(server.bucket("clusters/west", new GcsCredentials.CredentialFile(credentials))));

            assertThat(runBackupList(
                            "gs://backups/clusters/west",
                            server.endpoint(),
                            Map.of("GOOGLE_APPLICATION_CREDENTIALS", credentials.toString())))
                    .contains("nightly-1");
        }
    }

    @Test
    @Tag("e2e")
    void readsFromAzureWithAzureCliCredentials() throws Exception {
        try (Azurite server = new Azurite(directory)) {
            uploadFixture(
                    new AzureBlobStore(server.container("", new AzureCredentials.AccountKey(Azurite.ACCOUNT_KEY))));
            Map<String, String> environment = Map.of("PATH", directory.toString());
            assertThat(runBackupList("azure://davit/backups", server.endpoint(), environment))
                    .contains("no credentials found", "run az login")
                    .hasLineCount(1);

            Files.setPosixFilePermissions(
                    Files.writeString(directory.resolve("az"), """
                    #!/bin/sh
                    echo '{"accessToken": "%s", "expiresOn": "2100-01-01 00:00:00.000000", "expires_on": 4102444800}'
                    """.formatted(Azurite.accessToken())),
                    PosixFilePermissions.fromString("rwx------"));
            assertThat(runBackupList("azure://davit/backups", server.endpoint(), environment))
                    .contains("nightly-1");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "s3://backups, yesterday, --as-of must be a time with its zone",
        "s3://backups, 2999-01-01T00:00:00Z, --as-of must be in the past",
        "gs://backups, 2020-01-01T00:00:00Z, --as-of applies only to S3",
        "., 2020-01-01T00:00:00Z, --as-of applies only to S3"
    })
    void rejectsATimeAtWhichItCannotRead(String location, String time, String message) {
        StringWriter output = new StringWriter();
        int status = Davit.commandLine("backup")
                .setErr(new PrintWriter(output, true))
                .execute("backup", "list", "--key-file", KEY_FILE, "--location", location, "--as-of", time);

        assertThat(status).isNotZero();
        assertThat(output.toString()).contains(message);
    }

    @ParameterizedTest
    @CsvSource({
        "gs://, has no bucket: use gs://BUCKET/PREFIX",
        "azure://davit, has no container: use azure://ACCOUNT/CONTAINER/PREFIX",
        "azure://davit?sig=hidden, must not contain a query",
        "ftp://backups, 'begin with s3://, azure:// or gs://'"
    })
    void rejectsAMalformedLocation(String location, String message) {
        StringWriter output = new StringWriter();
        int status = Davit.commandLine("backup")
                .setErr(new PrintWriter(output, true))
                .execute("backup", "list", "--key-file", KEY_FILE, "--location", location);

        assertThat(status).isOne();
        assertThat(output.toString()).contains(message).doesNotContain("hidden");
    }

    private void uploadFixture(BlobStore target) {
        BlobStore source = new FileBlobStore(RepositoryFixture.extract(FIXTURE, directory.resolve("fixture")));
        source.list("").forEach(file -> target.create(file.name(), source.readAllBytes(file.name())));
    }

    private String runBackupList(String location, URI endpoint, Map<String, String> environment)
            throws IOException, InterruptedException {
        ProcessBuilder command = new ProcessBuilder(
                        ProcessHandle.current().info().command().orElseThrow(),
                        "-XX:TieredStopAtLevel=1",
                        "--enable-native-access=ALL-UNNAMED",
                        "--sun-misc-unsafe-memory-access=allow",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Davit.class.getName(),
                        "backup",
                        "list",
                        "--location=" + location,
                        "--endpoint=" + endpoint,
                        "--ca-bundle=" + Files.writeString(directory.resolve("ca.pem"), LocalHttpsServer.CA_BUNDLE),
                        "--key-file=" + KEY_FILE)
                .redirectErrorStream(true);
        command.environment().clear();
        command.environment().putAll(environment);
        Process process = command.start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        process.waitFor();
        return output;
    }
}
