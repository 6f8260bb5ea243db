package io.davit.e2e.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.e2e.Checkout;
import io.davit.e2e.Terminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Compares BackupRuns and Restores with restic alone, which runs in a pod with the data mover's image and limits and uses
 * the same S3 server. Davit's time is from its first command in the data mover until the resource is complete.
 */
@Tag("e2e")
@EnabledIfSystemProperty(named = "davit.volumes", matches = ".+", disabledReason = "a benchmark")
class VolumeBenchmarkIT {

    private static final String STANDALONE_RESTIC_POD_YAML = """
            apiVersion: v1
            kind: Pod
            metadata: {name: restic}
            spec:
              terminationGracePeriodSeconds: 0
              volumes: [{name: data, hostPath: {path: "%s"}}, {name: tmp, emptyDir: {}}]
              containers:
              - name: restic
                image: davit-backup-data-mover:%s
                command: [sleep, 1h]
                securityContext: {runAsUser: 0}
                resources: {requests: {cpu: 10m, memory: 32Mi}, limits: {cpu: 500m, memory: 256Mi}}
                volumeMounts: [{name: data, mountPath: /data}, {name: tmp, mountPath: /tmp}]
            """;

    private Node node;
    private VolumeCluster cluster;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        node = new Node(directory);
        cluster = VolumeCluster.start(node);
    }

    @AfterEach
    void stop() throws Exception {
        node.stop();
    }

    /** The property lists sizes of large files and numbers of small ones, such as {@code 2048Mi,300000}. */
    @Test
    @Timeout(value = 1, unit = TimeUnit.HOURS)
    void benchmarksVolumeBackupAgainstPlainRestic() throws Exception {
        for (String size : System.getProperty("davit.volumes").split(",", -1)) {
            int number = Integer.parseInt(size.replace("Mi", ""));
            if (size.endsWith("Mi")) {
                compare("large-" + number, SampleVolume.ofLargeFiles(number));
            } else {
                compare("small-" + number, SampleVolume.ofSmallFiles(number));
            }
        }
        assertThat(new IncidentCollector(node).collect()).isEmpty();
    }

    private void compare(String name, SampleVolume volume) throws Exception {
        cluster.createApplication(name, "{}");
        Path files = cluster.createPvc(name, "data");
        Path copy = cluster.reserveVolume(name + "-copy", "data");
        volume.create(files);
        node.apply(STANDALONE_RESTIC_POD_YAML.formatted(files, Checkout.VERSION));
        node.awaitCondition("pod/restic", "Ready");
        timeRestic(name, "restic init");

        System.out.printf(
                "%n%-14s%9s%10s%7s%16s%11s%19s%n",
                name, "Davit, s", "restic, s", "ratio", "API server, MB", "store, MB", "operator RSS, MiB");
        measureStep(
                "first run",
                () -> cluster.backUp(name, "1"),
                timeRestic(name, "restic backup /data; restic check --read-data"));
        measureStep("unchanged", () -> cluster.backUp(name, "2"), timeRestic(name, "restic backup /data"));
        volume.changeOnePercent(files);
        measureStep("1% changed", () -> cluster.backUp(name, "3"), timeRestic(name, "restic backup /data"));
        measureStep(
                "restore",
                () -> cluster.restore(name, name + "-copy"),
                timeRestic(name, "restic restore latest --target /tmp/copy; sync -f /tmp"));
        cluster.assertSameFiles(files, copy);
        node.run("kubectl delete pod restic");
    }

    private void measureStep(String title, Callable<JsonNode> davit, double resticSeconds) throws Exception {
        node.run("echo 5 >/proc/$(pgrep -xo java)/clear_refs"); // resets the peak RSS
        long api = cluster.bytesRead("kube-apiserver");
        long store = cluster.bytesRead("versitygw");
        Instant start = Instant.now();
        assertThat(davit.call().toString()).doesNotContain(VolumeCluster.FALLBACK_WARNING);
        Instant end = Instant.now();
        double seconds = Duration.between(firstExecTimeAfter(start), end).toMillis() / 1e3;
        System.out.printf(
                "%-14s%9.1f%10.1f%7.2f%16.2f%11.2f%19s%n",
                title,
                seconds,
                resticSeconds,
                seconds / resticSeconds,
                (cluster.bytesRead("kube-apiserver") - api) / 1e6,
                (cluster.bytesRead("versitygw") - store) / 1e6,
                node.run("awk '/^VmHWM/ { print int($2 / 1024) }' /proc/$(pgrep -xo java)/status")
                        .strip());
    }

    private Instant firstExecTimeAfter(Instant start) throws IOException {
        try (Stream<String> events = Files.lines(node.directory().resolve("audit.log"))) {
            return events.filter(line -> line.contains("/exec?"))
                    .map(line -> Instant.parse(JsonMapper.shared()
                            .readTree(line)
                            .path("requestReceivedTimestamp")
                            .asString()))
                    .filter(start::isBefore)
                    .findFirst()
                    .orElseThrow();
        }
    }

    /** Returns the seconds that the commands take. Unlike a data mover, the pod keeps restic's cache. */
    private double timeRestic(String repository, String commands) throws Exception {
        String script = S3Server.exportCredentialsCommand()
                + "export RESTIC_PASSWORD=example RESTIC_CACHE_DIR=/tmp/cache GOMAXPROCS=1 GOMEMLIMIT=192MiB RESTIC_REPOSITORY=%s\n"
                        .formatted(S3Server.resticUrl(repository))
                + commands;
        node.run("sync --file-system " + Terminal.quote(node.directory()));
        long start = System.nanoTime();
        node.run("kubectl exec restic -- sh -ec " + Terminal.quote(script));
        return (System.nanoTime() - start) / 1e9;
    }
}
