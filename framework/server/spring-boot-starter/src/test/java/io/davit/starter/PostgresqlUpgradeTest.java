package io.davit.starter;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.apiserver.DavitServer;
import io.davit.await.Await;
import io.davit.model.GroupVersionResource;
import io.davit.pki.Pem;
import io.davit.registry.watchcache.CachedObject;
import io.davit.storage.postgresql.LocalPostgresql;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.core.io.ClassPathResource;
import tools.jackson.databind.JsonNode;

/**
 * Opens the output of {@code pg_dump} for a store that {@code davit up} of a release has written. It has the server's
 * keys, a ConfigMap, an updated Secret and a deleted one.
 */
@Tag("e2e")
class PostgresqlUpgradeTest {

    private static final String ALL_VALUES = "SELECT encode(value, 'escape') FROM davit.store_versions";
    private static final List<String> SECRET_VALUES =
            List.of(base64("first-value"), base64("second-value"), base64("deleted-value"));

    @TempDir
    Path temp;

    @Test
    void keepsTheKeysAndObjectsOfAnEarlierReleaseAndEncryptsItsSecrets() throws IOException {
        try (LocalPostgresql postgresql = LocalPostgresql.start()) {
            postgresql.loadDump(unpackDump("ae011381").toString());
            assertThat(postgresql.sql(ALL_VALUES)).contains(SECRET_VALUES);
            ApplicationContextRunner application = applicationOn(postgresql);

            application.withPropertyValues("davit.server.keep-history=2s").run(context -> {
                assertServesTheDump("ae011381", context.getBean(DavitServer.class));
                Await.atMost(Duration.ofMinutes(1))
                        .untilAsserted(() -> assertThat(postgresql.sql(ALL_VALUES))
                                .contains("settings")
                                .doesNotContain(SECRET_VALUES));
            });
            application.run(context -> assertServesTheDump("ae011381", context.getBean(DavitServer.class)));
        }
    }

    @Test
    void decryptsTheSecretsThatAnEarlierReleaseHasEncrypted() throws IOException {
        try (LocalPostgresql postgresql = LocalPostgresql.start()) {
            postgresql.loadDump(unpackDump("ba523a39").toString());
            assertThat(postgresql.sql(ALL_VALUES)).contains("settings").doesNotContain(SECRET_VALUES);

            applicationOn(postgresql)
                    .run(context -> assertServesTheDump("ba523a39", context.getBean(DavitServer.class)));

            assertThat(postgresql.sql(ALL_VALUES)).doesNotContain(SECRET_VALUES);
        }
    }

    /** Returns an application with the dump's passphrase, after one with another passphrase has failed to start. */
    private static ApplicationContextRunner applicationOn(LocalPostgresql postgresql) {
        ApplicationContextRunner runner = new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(DavitServerAutoConfiguration.class))
                .withPropertyValues(
                        "davit.server.port=0",
                        "davit.server.postgresql.enabled=true",
                        "spring.datasource.url=" + postgresql.url());
        runner.withPropertyValues("davit.server.postgresql.passphrase=another-passphrase")
                .run(context -> assertThat(context).getFailure().hasStackTraceContaining("does not decrypt"));
        return runner.withPropertyValues("davit.server.postgresql.passphrase=a-passphrase-for-tests");
    }

    private static void assertServesTheDump(String release, DavitServer server) throws IOException {
        assertThat(Pem.certificates(List.of(server.options().keyring().authority())))
                .isEqualTo(new ClassPathResource(release + "/ca.crt").getContentAsString(UTF_8));
        assertThat(get(server, "secrets", "payments").at("/data/token").asString())
                .isEqualTo(base64("second-value"));
        assertThat(get(server, "configmaps", "settings").at("/data/a").asString())
                .isEqualTo("b");
    }

    private static JsonNode get(DavitServer server, String resource, String name) {
        CachedObject object =
                server.registry().catalog().get(new GroupVersionResource("", "v1", resource), "default", name);
        return Objects.requireNonNull(object, name).tree();
    }

    /** PostgreSQL's programs may run as another user. */
    private Path unpackDump(String release) throws IOException {
        Path file = temp.resolve("dump.sql");
        try (InputStream in =
                new GZIPInputStream(new ClassPathResource(release + "/postgresql.sql.gz").getInputStream())) {
            Files.copy(in, file);
        }
        Files.setPosixFilePermissions(temp, PosixFilePermissions.fromString("rwx--x--x"));
        return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }
}
