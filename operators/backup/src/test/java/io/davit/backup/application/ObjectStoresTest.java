package io.davit.backup.application;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.await.Await;
import io.davit.backup.TestServer;
import io.davit.crds.backup.BackupLocation;
import io.davit.crds.backup.BackupRun;
import io.davit.model.json.Json;
import io.davit.operator.client.StandardStatus;
import io.davit.repository.blobstore.Azurite;
import io.davit.repository.blobstore.FakeGcsServer;
import io.davit.repository.blobstore.LocalHttpsServer;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the operator in its own JVM, with the environment of a pod that has an Azure workload identity. */
@Tag("e2e")
class ObjectStoresTest {

    private static final List<String> AWS_PACKAGES = List.of("software.amazon.");
    private static final List<String> AZURE_PACKAGES = List.of("com.azure.", "com.microsoft.");
    private static final List<String> GOOGLE_PACKAGES =
            List.of("com.google.api.client.", "com.google.api.services.", "com.google.auth.", "io.opencensus.");

    private final TestServer server = new TestServer();

    @TempDir
    private Path directory;

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void backsUpToEachStoreAndLoadsOnlyTheLibrariesInUse() throws Exception {
        try (Azurite azurite = new Azurite(directory);
                FakeGcsServer gcs = new FakeGcsServer()) {
            Process operator = startOperator(azurite.workloadIdentityEnvironment(Azurite.SERVICE_ACCOUNT_TOKEN));
            try {
                createSecret("davit-backup-key", "key", "k".repeat(32));
                backUp("local", "{directory: {path: local}}");
                assertThat(loadedClasses(List.of("io.davit.repository."))).isNotEmpty();
                assertThat(loadedClasses(AWS_PACKAGES)).isEmpty();
                assertThat(loadedClasses(AZURE_PACKAGES)).isEmpty();
                assertThat(loadedClasses(GOOGLE_PACKAGES)).isEmpty();

                createSecret("google", "serviceAccountKey", Json.text(gcs.serviceAccountKey()));
                backUp(
                        "google",
                        "{gcs: {bucket: backups, secretRef: {name: google}, endpoint: '%s', caBundle: %s}}"
                                .formatted(gcs.endpoint(), Json.quote(LocalHttpsServer.CA_BUNDLE)));
                assertThat(loadedClasses(GOOGLE_PACKAGES)).isNotEmpty();
                assertThat(loadedClasses(AZURE_PACKAGES)).isEmpty();

                String azure = "{azure: {account: davit, container: backups, endpoint: '%s', caBundle: %s"
                        .formatted(azurite.endpoint(), Json.quote(LocalHttpsServer.CA_BUNDLE));
                backUp("azure", azure + "}}");
                assertThat(loadedClasses(AZURE_PACKAGES)).isNotEmpty();
                assertThat(loadedClasses(AWS_PACKAGES)).isEmpty();

                // The operator's identity would work, but a location with a Secret must not use it.
                createSecret("unrelated", "password", "hidden");
                createLocation("unrelated", azure + ", secretRef: {name: unrelated}}}");
                awaitCondition(BackupLocation.class, "unrelated", "Ready=False MissingKey");

                createSecret("forged", "sasToken", azurite.sasToken("rwdl").replace("sig=", "sig=hidden"));
                createLocation("forged", azure + ", secretRef: {name: forged}}}");
                awaitCondition(BackupLocation.class, "forged", "Ready=False Denied");
                assertThat(describeConditions(BackupLocation.class, "forged") + readOperatorLog())
                        .contains("the server responded with 403")
                        .doesNotContain("hidden", Azurite.SERVICE_ACCOUNT_TOKEN, "az.sdk.message", "\tat ");
            } finally {
                operator.destroyForcibly().waitFor();
            }
        }
    }

    private Process startOperator(Map<String, String> environment) throws IOException {
        Path kubeconfig = Files.writeString(directory.resolve("kubeconfig"), """
                current-context: test
                contexts: [{name: test, context: {cluster: test, user: test, namespace: default}}]
                clusters: [{name: test, cluster: {server: '%s', insecure-skip-tls-verify: true}}]
                users: [{name: test, user: {token: admin}}]
                """.formatted(
                        server.config("admin").getMasterUrl()));
        ProcessBuilder command = new ProcessBuilder(
                        ProcessHandle.current().info().command().orElseThrow(),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-Xmx192m",
                        "-Xlog:class+load:file=" + directory.resolve("classes") + ":none:filecount=0",
                        "-cp",
                        System.getProperty("java.class.path"),
                        BackupApplication.class.getName(),
                        "--server.address=127.0.0.1",
                        "--server.port=0",
                        "--davit.operator.kubeconfig=" + kubeconfig,
                        "--davit.backup.directory=" + directory.resolve("backups"))
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("log").toFile());
        command.environment().clear();
        command.environment().putAll(environment);
        return command.start();
    }

    private void createSecret(String name, String key, String value) {
        server.adminClient()
                .resource(new SecretBuilder()
                        .withNewMetadata()
                        .withName(name)
                        .endMetadata()
                        .addToStringData(key, value)
                        .build())
                .create();
    }

    private void create(String kind, String name, String spec) {
        server.create(
                server.adminClient(),
                "apiVersion: davit.io/v1\nkind: %s\nmetadata: {name: %s}\nspec: %s".formatted(kind, name, spec));
    }

    private void createLocation(String name, String spec) {
        create("BackupLocation", name, spec);
    }

    private void backUp(String name, String location) {
        createLocation(name, location);
        awaitCondition(BackupLocation.class, name, "Ready=True");
        create(
                "Backup",
                name,
                "{sources: [{resources: [secrets]}], schedule: '0 0 29 2 *', locationRef: {name: %s}}".formatted(name));
        create("BackupRun", name, "{backupRef: {name: %s}}".formatted(name));
        awaitCondition(BackupRun.class, name, "Verified=True");
    }

    private void awaitCondition(Class<? extends HasMetadata> kind, String name, String expected) {
        Await.atMost(Duration.ofMinutes(3))
                .pollInterval(Duration.ofMillis(200))
                .untilAsserted(() -> assertThat(describeConditions(kind, name))
                        .as(readOperatorLog())
                        .contains(expected));
    }

    private String describeConditions(Class<? extends HasMetadata> kind, String name) {
        return StandardStatus.of(
                        server.adminClient().resources(kind).withName(name).require())
                .conditions()
                .stream()
                .map(each ->
                        "%s=%s %s: %s".formatted(each.getType(), each.getStatus(), each.getReason(), each.getMessage()))
                .toList()
                .toString();
    }

    private String readOperatorLog() throws IOException {
        return Files.readString(directory.resolve("log"));
    }

    private List<String> loadedClasses(List<String> packages) throws IOException {
        try (Stream<String> classes = Files.lines(directory.resolve("classes"))) {
            return classes.filter(line -> packages.stream().anyMatch(line::startsWith))
                    .toList();
        }
    }
}
