package io.davit.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.backup.capture.CaptureContext;
import io.davit.crds.backup.Restore;
import io.davit.operator.client.ClusterClient;
import io.davit.operator.runtime.api.KubernetesJson;
import io.davit.operator.runtime.connection.Connections;
import io.davit.repository.Repository;
import io.davit.repository.blobstore.FileBlobStore;
import io.davit.repository.crypto.KeyEncryptionKey;
import io.davit.repository.run.RunId;
import io.davit.repository.run.RunReader;
import io.davit.repository.run.RunWriter;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Base64;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backs up, verifies and compares 80 MB of Secrets in a JVM whose heap could not hold them beside the verifier. */
@Tag("e2e")
final class SmallHeapTest {

    private static final int SECRET_COUNT = 60;

    @Test
    void streamsLargeSecrets(@TempDir Path directory) throws Exception {
        try (TestServer server = new TestServer()) {
            Random random = new Random(1);
            byte[] value = new byte[1_000_000];
            for (int i = 0; i < SECRET_COUNT; i++) {
                random.nextBytes(value);
                server.adminClient()
                        .resource(new SecretBuilder()
                                .withNewMetadata()
                                .withName("release-" + i)
                                .endMetadata()
                                .addToData("release", Base64.getEncoder().encodeToString(value))
                                .build())
                        .create();
            }
            Path log = directory.resolve("log");
            Process process = new ProcessBuilder(
                            ProcessHandle.current().info().command().orElseThrow(),
                            "-Xmx128m",
                            "-XX:+UseSerialGC",
                            "-XX:+ExitOnOutOfMemoryError",
                            "-cp",
                            System.getProperty("java.class.path"),
                            Operator.class.getName(),
                            server.config("admin").getMasterUrl(),
                            directory.resolve("repository").toString())
                    .redirectErrorStream(true)
                    .redirectOutput(log.toFile())
                    .start();
            try {
                assertThat(process.waitFor(5, TimeUnit.MINUTES)).isTrue();
            } finally {
                process.destroyForcibly();
            }
            assertThat(Files.readString(log))
                    .containsPattern("(?m)^6[0-9] objects were restored unchanged$")
                    .containsPattern("restored (6[0-9]) of \\1 objects");
        }
    }

    /** The process with the small heap. */
    static final class Operator {

        private Operator() {}

        static void main(String... arguments) {
            KubernetesJson json = new KubernetesJson();
            Config config = new ConfigBuilder(Config.empty())
                    .withMasterUrl(arguments[0])
                    .withTrustCerts(true)
                    .withOauthToken("admin")
                    .build();
            RunId id = new RunId("default/nightly", "first");
            try (KubernetesClient client =
                            Connections.clientBuilder(config, json).build();
                    Repository repository = Repository.open(
                            new FileBlobStore(Path.of(arguments[1])),
                            KeyEncryptionKey.of(KeyEncryptionKey.generateKeyBytes()),
                            Clock.systemUTC())) {
                BackupEngine backupEngine = new ClusterBackupEngine(
                        client, ClusterClient.of(client, Duration.ofMinutes(1)), Clock.systemUTC());
                try (RunWriter writer = repository.beginRun(id)) {
                    writer.commit(backupEngine
                            .capture(
                                    BackupFixtures.backupOf(BackupFixtures.namespaceSource("default")),
                                    writer,
                                    CaptureContext.withoutBackupRun(_ -> {}))
                            .metadata());
                }
                try (RunReader reader = repository.openRun(id)) {
                    System.out.println(backupEngine.verify(reader).message());
                    Restore restore =
                            json.serialization().unmarshal("{\"spec\": {\"backup\": \"nightly\"}}", Restore.class);
                    System.out.println(
                            backupEngine.restore(restore, reader, _ -> {}).progress());
                }
            }
            System.exit(0);
        }
    }
}
