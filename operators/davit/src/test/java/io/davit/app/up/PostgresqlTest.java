package io.davit.app.up;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.app.Davit;
import io.davit.app.server.RunningServer;
import io.davit.storage.postgresql.LocalPostgresql;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** The commands with a store in PostgreSQL. */
@Tag("e2e")
class PostgresqlTest {

    private static final String SECRET =
            "apiVersion: v1\nkind: Secret\nmetadata: {name: token, namespace: default}\ndata: {a: %s}";

    @TempDir
    Path temp;

    @Test
    void serversShareEncryptedObjectsThatASnapshotRestoresInEitherStore() throws IOException {
        Files.writeString(temp.resolve("passphrase"), "\ufeffa-passphrase-for-tests\r\n");
        Files.writeString(temp.resolve("encryption.yaml"), """
                apiVersion: apiserver.config.k8s.io/v1
                kind: EncryptionConfiguration
                resources: [{resources: [secrets], providers: [{aesgcm: {keys: [{name: one, secret: MDEyMzQ1Njc4OWFiY2RlZg==}]}}]}]
                """);
        Path snapshot = temp.resolve("snapshot");
        try (LocalPostgresql postgresql = LocalPostgresql.start()) {
            String[] database = {
                "--postgresql-url=" + postgresql.url(), "--postgresql-passphrase-file=" + temp.resolve("passphrase")
            };
            long saved;
            try (RunningServer first = up("first", database);
                    RunningServer second = up("second", database);
                    KubernetesClient client = client(first)) {
                client.resource(SECRET.formatted("b2xk")).create();
                saved = Long.parseLong(client.resource(SECRET.formatted("bmV3"))
                        .update()
                        .getMetadata()
                        .getResourceVersion());

                assertThat(secretOf(second).getData()).containsEntry("a", "bmV3");
                assertThat(temp.resolve("second/pki/ca.crt")).hasSameTextualContentAs(temp.resolve("first/pki/ca.crt"));
                assertThat(postgresql.sql("SELECT encode(value, 'escape') FROM davit.store_versions"))
                        .contains("k8s:enc:davit")
                        .doesNotContain("bmV3", "PRIVATE KEY");
                assertThat(davit("history", "secret", "token", "--kubeconfig=" + first.kubeconfig()))
                        .contains(".data.a");
                assertThat(davit("snapshot", "save", snapshot, "--kubeconfig=" + second.kubeconfig()))
                        .startsWith("Saved revision");
            }
            assertThat(davit("snapshot", "list", snapshot, "secrets")).contains("token");
            assertThat(davit("store", "copy", "--from", snapshot, "--to", postgresql.url()))
                    .contains("already has objects")
                    .doesNotContain(LocalPostgresql.PASSWORD);

            assertThat(davit(
                            "store",
                            "copy",
                            "--from",
                            snapshot,
                            "--to",
                            postgresql.url(),
                            "--postgresql-schema=restored"))
                    .startsWith("Copied")
                    .doesNotContain(LocalPostgresql.PASSWORD);
            assertRestored(up("first", database[0], database[1], "--postgresql-schema=restored"), saved);

            assertThat(davit("snapshot", "restore", snapshot, "--data", temp.resolve("embedded")))
                    .startsWith("Restored");
            assertThatThrownBy(() -> up("embedded")).hasStackTraceContaining("--postgresql-passphrase-file");
            assertRestored(up("embedded", database[1]), saved);

            assertThat(davit("store", "copy", "--from", postgresql.url(), "--to", temp.resolve("copy")))
                    .startsWith("Copied");
            assertRestored(up("copy", database[1]), saved);

            // A detour through a directory changes the passphrase.
            postgresql.sql("DELETE FROM davit.store_versions WHERE key = '/registry/davit/server-keys'");
            String changed =
                    "--postgresql-passphrase-file=" + Files.writeString(temp.resolve("new"), "another-passphrase");
            Path plain = temp.resolve("plain");
            assertThat(davit("store", "copy", "--from", postgresql.url(), "--to", plain, changed))
                    .contains("does not decrypt");
            assertThat(davit("store", "copy", "--from", postgresql.url(), "--to", plain, database[1]))
                    .startsWith("Copied");
            assertThat(davit(
                            "store",
                            "copy",
                            "--from",
                            plain,
                            "--to",
                            postgresql.url(),
                            "--postgresql-schema=changed",
                            changed))
                    .startsWith("Copied");
            assertThat(postgresql.sql("SELECT encode(value, 'escape') FROM changed.store_versions"))
                    .contains("k8s:enc:davit")
                    .doesNotContain("k8s:enc:aesgcm");
            assertRestored(up("third", database[0], changed, "--postgresql-schema=changed"), saved);
            assertRestored(up("plain"), saved);
        }
    }

    private static void assertRestored(RunningServer server, long earlierRevision) {
        try (server) {
            Secret secret = secretOf(server);
            assertThat(secret.getData()).containsEntry("a", "bmV3");
            assertThat(Long.parseLong(secret.getMetadata().getResourceVersion()))
                    .isGreaterThan(earlierRevision);
        }
    }

    private static Secret secretOf(RunningServer server) {
        try (KubernetesClient client = client(server)) {
            return client.secrets().inNamespace("default").withName("token").get();
        }
    }

    private RunningServer up(String data, String... flags) {
        UpCommand up = new UpCommand();
        Stream<String> common = Stream.of(
                "--port=0",
                "--nodes=0",
                "--controllers=",
                "--backup-dir=none",
                "--data=" + temp.resolve(data),
                "--encryption-provider-config=" + temp.resolve("encryption.yaml"));
        var _ = new CommandLine(up)
                .parseArgs(Stream.concat(common, Stream.of(flags)).toArray(String[]::new));
        return up.start().server();
    }

    private static KubernetesClient client(RunningServer server) {
        return new KubernetesClientBuilder()
                .withConfig(Config.fromKubeconfig(server.kubeconfig().toFile()))
                .build();
    }

    private static String davit(Object... words) {
        String[] arguments = Stream.of(words).map(String::valueOf).toArray(String[]::new);
        StringWriter output = new StringWriter();
        Davit.commandLine(arguments)
                .setOut(new PrintWriter(output))
                .setErr(new PrintWriter(output))
                .execute(arguments);
        return output.toString();
    }
}
