package io.davit.e2e.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.e2e.Guide;
import io.davit.e2e.Terminal;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Volume backups with the built data mover image, and each situation in which they cannot use restic. */
@Tag("e2e")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class VolumeBackupIT {

    private Node node;
    private VolumeCluster cluster;

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        node = new Node(directory);
        cluster = VolumeCluster.start(node);
    }

    @AfterAll
    void stop() throws Exception {
        try {
            assertThat(new IncidentCollector(node).collect())
                    .allMatch(incident -> incident.contains("exceeded quota") || incident.contains("per Container"));
        } finally {
            node.stop();
        }
    }

    @Test
    void backsUpUnchangedVolumeWithMinimalTraffic() throws Exception {
        createApplication("unchanged", 100);
        cluster.backUp("unchanged", "1");
        long api = cluster.bytesRead("kube-apiserver");
        long store = cluster.bytesRead("versitygw");

        JsonNode status = cluster.backUp("unchanged", "2");

        assertThat(cluster.bytesRead("kube-apiserver") - api).isLessThan(10 << 20);
        assertThat(cluster.bytesRead("versitygw") - store).isLessThan(1 << 20);
        assertThat(status.path("bytes").asLong()).isGreaterThan(100 << 20);
    }

    @Test
    void restoresRemainingFilesWhenOnePackIsCorrupt() throws Exception {
        Path files = createApplication("damaged", 20);
        cluster.backUp("damaged", "1");
        node.run("printf flip | dd conv=notrunc bs=1 seek=1000 of=\"$(find %s -newer %s -size +1M | head -n 1)\""
                .formatted(Terminal.quote(node.directory().resolve("buckets")), Terminal.quote(files)));
        Path copy = cluster.reserveVolume("damaged-copy", "data");

        JsonNode status = cluster.restore("damaged", "damaged-copy");

        String differing = node.run("cd %s; for file in *; do cmp -s $file %s/$file || echo $file; done"
                        .formatted(Terminal.quote(files), Terminal.quote(copy)))
                .strip();
        assertThat(differing).hasLineCount(1);
        assertThat(status.path("failed").asInt()).isOne();
        assertThat(status.toString()).contains("files missing or incomplete (1): ./" + differing + ";");
    }

    @Test
    void restoresWithCliAndPlainResticWithoutOperator() throws Exception {
        Path files = createApplication("plain", 3);
        cluster.backUp("plain", "1");
        Path copy = cluster.reserveVolume("plain-copy", "data");
        cluster.objectStore().runDavit("backup restore plain --map plain=plain-copy --kubeconfig \"$KUBECONFIG\"");
        cluster.assertSameFiles(files, copy);

        Guide guide = Guide.readPage("backup-internals.md");
        cluster.objectStore()
                .runDavit(guide.commandContaining("backup restic-password").replace("./davit ", ""));
        String folder =
                cluster.objectStore().runDavit("backup describe plain").replaceFirst("(?s).* in restic/(\\S+).*", "$1");
        String recipe = guide.commands().stream()
                .filter(line -> !line.startsWith("./davit"))
                .collect(Collectors.joining("\n"))
                .replace("s3:https://s3.example.com/backups/", S3Server.resticUrl(""))
                .replace("FOLDER", folder);
        assertThat(node.run(S3Server.exportCredentialsCommand() + "cd " + Terminal.quote(node.directory())
                        + "\nexport RESTIC_CACHE_DIR=$PWD/restic-cache\n" + recipe))
                .contains("plain/data", "default/plain/plain-1", "no errors were found");
        cluster.assertSameFiles(files, node.directory().resolve("files"));
    }

    /** The node enforces no NetworkPolicies, so a rule in the operator's network namespace drops the packets. */
    @Test
    void fallsBackToExecStreamWhenOperatorIsUnreachable() throws Exception {
        Path files = createApplication("isolated", 3);
        cluster.backUp("isolated", "1");
        Path copy = cluster.reserveVolume("isolated-copy", "data");
        String rule = "nsenter --net --target $(pgrep -xo java) iptables %s INPUT -p tcp --dport 8445 -j DROP";
        node.run(rule.formatted("--append"));
        try {
            assertThat(List.of(cluster.restore("isolated", "isolated-copy"), cluster.backUp("isolated", "2")))
                    .allSatisfy(status -> assertThat(status.path("warnings").toString())
                            .contains(VolumeCluster.FALLBACK_WARNING, ":8445", "NetworkPolicies"));
        } finally {
            node.run(rule.formatted("--delete"));
        }
        cluster.assertSameFiles(files, copy);
    }

    @Test
    void reportsADataMoverOomAndFallsBackToTheExecStream() throws Exception {
        Path files = createApplication("small", 1);
        node.run("head -c 60M /dev/urandom >" + Terminal.quote(files.resolve("large")));
        node.apply(
                "{apiVersion: v1, kind: LimitRange, metadata: {name: small, namespace: small}, spec: {limits: [{type: Container, max: {memory: 20Mi}}]}}");

        assertThat(cluster.backUp("small", "1").path("warnings").toString())
                .contains(VolumeCluster.FALLBACK_WARNING, "ran out of memory", "dataMover.resources.limits.memory");
    }

    @Test
    void backsUpMultipleVolumesUnderSinglePodQuota() throws Exception {
        createApplication("quota", 1);
        cluster.createPvc("quota", "second");
        cluster.createPvc("quota", "third");
        node.run("kubectl create quota one --namespace quota --hard pods=1");

        assertThat(cluster.backUp("quota", "1").toString())
                .contains("\"volumes\":3")
                .doesNotContain(VolumeCluster.FALLBACK_WARNING);
    }

    @Test
    void excludedPathsAreValidatedAndOmitted() throws Exception {
        for (String invalid : List.of("/cache", "a/../b", "**/tmp", "a/", "[ab]")) {
            assertThatThrownBy(
                            () -> cluster.createApplication("excluded", "{excludedPaths: ['%s']}".formatted(invalid)))
                    .hasMessageContaining("excludedPaths[0]");
        }
        cluster.createApplication("excluded", "{excludedPaths: [.cache, '*/*.gz']}");
        node.run("cd %s; mkdir .cache logs; touch .cache/a logs/old.gz logs/today"
                .formatted(Terminal.quote(cluster.createPvc("excluded", "data"))));
        cluster.backUp("excluded", "1");

        assertThat(cluster.objectStore().runDavit("backup files excluded"))
                .contains("logs/today")
                .doesNotContain(".cache", "old.gz");
    }

    private Path createApplication(String name, int mebibytes) throws Exception {
        cluster.createApplication(name, "{}");
        Path files = cluster.createPvc(name, "data");
        node.run("for i in $(seq %d); do head -c 1M /dev/urandom >%s/part-$i; done"
                .formatted(mebibytes, Terminal.quote(files)));
        return files;
    }
}
