package io.davit.app.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.app.Davit;
import io.davit.app.server.RunningServer;
import io.davit.app.server.ServerAddresses;
import io.davit.locations.location.DefaultLocation;
import io.davit.model.json.Json;
import io.davit.repository.Repository;
import io.davit.repository.blobstore.FileBlobStore;
import io.davit.repository.crypto.KeyEncryptionKey;
import io.davit.repository.run.RunId;
import io.davit.repository.run.RunWriter;
import io.davit.storage.compaction.CompactionSchedule;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** {@code davit backup restore} for one namespace, object or file. */
class PartialRestoreCommandTest {

    private static final String DEPLOYMENT_TEMPLATE = """
            {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"namespace": "%s", "name": "%s", "uid": "%1$s-%2$s"},
             "spec": {"replicas": 0, "selector": {"matchLabels": {"app": "a"}},
              "template": {"metadata": {"labels": {"app": "a"}}, "spec": {"containers": [{"name": "a", "image": "nginx"}]}}}}
            """;

    private StringWriter output = new StringWriter();

    @TempDir
    Path temp;

    @BeforeEach
    void writeRun() throws IOException {
        byte[] key = KeyEncryptionKey.generateKeyBytes();
        Files.write(temp.resolve("key"), key);
        FileBlobStore store = new FileBlobStore(Files.createDirectory(temp.resolve("location")));
        try (Repository repository = Repository.open(store, KeyEncryptionKey.of(key), InstantSource.system());
                RunWriter run = repository.beginRun(new RunId("default/nightly", "first"))) {
            for (String name : List.of("mail/smtp", "shop/cart", "shop/web")) {
                run.add(
                        "objects/apps/v1/deployments/" + name,
                        DEPLOYMENT_TEMPLATE
                                .formatted((Object[]) name.split("/", -1))
                                .getBytes(UTF_8));
            }
            run.add("volumes/media/disk/how.json", "{\"snapshot\": {}}".getBytes(UTF_8));
            run.add("volumes/media/uploads/how.json", "{}".getBytes(UTF_8));
            run.add(
                    "volumes/media/uploads/data",
                    ArchiveExtractorTest.createTar("./images/logo = red\n./other = blue"));
            run.add("volumes/wiki/cut/how.json", "{}".getBytes(UTF_8));
            run.add(
                    "volumes/wiki/cut/data",
                    Arrays.copyOf(ArchiveExtractorTest.createTar("./a = red\n./b = blue"), 1024));
            run.commit(Json.object());
        }
    }

    private int restore(String options) {
        output = new StringWriter();
        CommandLine davit = Davit.commandLine("backup");
        davit.setOut(new PrintWriter(output, true));
        davit.setErr(new PrintWriter(output, true));
        return davit.execute(
                Stream.of(("backup restore nightly first --location TEMP/location --key-file TEMP/key " + options)
                                .split(" "))
                        .map(word -> word.replace("TEMP", temp.toString()))
                        .toArray(String[]::new));
    }

    @Test
    void extractsOneFile() {
        assertThat(restore("--volume media/uploads --path images/logo --to TEMP/out"))
                .as("%s", output)
                .isZero();
        assertThat(output.toString()).contains("% ", "Wrote 1 files");
        assertThat(temp.resolve("out/images/logo")).hasContent("red");
        assertThat(temp.resolve("out/other")).doesNotExist();
    }

    @Test
    void failsOnTruncatedArchiveUnlessSelectionIsComplete() {
        assertThat(restore("--volume wiki/cut --path a --to TEMP/one"))
                .as("%s", output)
                .isZero();

        assertThat(restore("--volume wiki/cut --to TEMP/all")).isOne();
        assertThat(output.toString()).contains("Failed wiki/cut: its archive is truncated");
        assertThat(temp.resolve("all/a")).hasContent("red");
    }

    @Test
    void exportsTheArchiveOfOneVolume() {
        assertThat(restore("--object volumes/media/uploads --to TEMP/out")).isZero();
        assertThat(temp.resolve("out/volumes/media/uploads/data")).isNotEmptyFile();
    }

    @Test
    void exportsOneObject() {
        assertThat(restore("--object deployments.apps/shop/web --to TEMP/out")).isZero();
        assertThat(output.toString()).contains("Wrote 1 files");
        assertThat(temp.resolve("out/namespaces/shop/deployments.apps/web.yaml"))
                .exists();
    }

    @Test
    void restoresOneObjectOrNamespaceIntoACluster() throws IOException {
        Files.writeString(temp.resolve("patches.yaml"), "- {target: {name: web}, patch: 'spec: {paused: true}'}");
        try (RunningServer server = RunningServer.launch(new RunningServer.StartupConfig(
                null,
                true,
                0,
                temp.resolve("kubeconfig"),
                CompactionSchedule.DEFAULT_KEEP,
                List.of(),
                new DefaultLocation(temp.resolve("backups"), temp.resolve("backup.key")),
                false,
                ServerAddresses.LOOPBACK,
                UnaryOperator.identity(),
                null))) {
            String cluster = " --kubeconfig " + server.kubeconfig();

            assertThat(restore(
                            "-n shop --dry-run --map-registry docker.io=new.io --patches TEMP/patches.yaml" + cluster))
                    .as("%s", output)
                    .isZero();
            assertThat(output.toString()).contains("""
                    Created deployments.apps/shop/web
                      spec.paused (true, was nothing)
                      spec.template.spec.containers[0].image (new.io/library/nginx, was nginx)
                    """, "would restore 2 of 2 objects");

            assertThat(restore("--object deployments.apps/shop/cart" + cluster)).isZero();
            assertThat(output.toString())
                    .contains("Created deployments.apps/shop/cart")
                    .doesNotContain("shop/web", "smtp", "volumes/");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            -n shopp --to TEMP/out                              | 1 | run first has nothing in namespace shopp
            --object deployment/web --to TEMP/out               | 1 | run first has no deployment/web
            -n mail --object deployments.apps/shop/web --to TEMP/out | 1 | in namespace mail
            --volume uploads --to TEMP/out                      | 1 | it has media/disk, media/uploads
            --volume media/disk --to TEMP/out                   | 1 | backed up as a VolumeSnapshot
            --volume media/uploads --path image --to TEMP/out   | 1 | Failed image: not found
            --volume media/uploads                              | 2 | --volume requires --to
            --path a --to TEMP/out                              | 2 | --path requires --volume
            --dry-run --to TEMP/out                             | 2 | --to cannot be combined with --dry-run
            --patches TEMP/typo.yaml --kubeconfig TEMP/none     | 1 | patches[0]: unknown field "knid"
            """)
    void rejectsInvalidOptionsWithoutWritingFiles(String options, int exitCode, String message) throws IOException {
        Files.writeString(temp.resolve("typo.yaml"), "- {target: {knid: Pod}, patch: '{}'}");

        assertThat(restore(options)).as("%s", output).isEqualTo(exitCode);
        assertThat(output.toString()).contains(message);
        assertThat(temp.resolve("out")).doesNotExist();
    }
}
