package io.davit.controllers.replicas;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.await.Await;
import io.davit.generator.crd.CrdGenerator;
import io.davit.port.TcpProxy;
import io.davit.test.DavitExtension;
import io.davit.test.RunningDavit;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.client.Config;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Real processes that are killed, stopped and cut off while resources change. */
@ExtendWith(DavitExtension.class)
@Tag("e2e")
class ReplicasTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    private final RunningDavit davit;
    private final Map<String, Replica> replicas = new HashMap<>();

    /** Stays, with the logs of the replicas. */
    private final Path directory = Path.of("target", "replicas");

    private WriteHistory writeHistory;

    ReplicasTest(RunningDavit davit) {
        this.davit = davit;
    }

    @BeforeEach
    void start() throws Exception {
        Files.createDirectories(directory);
        CrdGenerator.of(List.of(Lamp.class))
                .forEach(each -> davit.client().resource(each).create());
        writeHistory = new WriteHistory(davit.client());
        for (String name : List.of("first", "second", "third")) {
            startReplica(name);
        }
    }

    @AfterEach
    void stop() throws Exception {
        writeHistory.close();
        for (Replica each : replicas.values()) {
            each.process().destroyForcibly().waitFor();
            each.proxy().close();
        }
    }

    @Test
    void writesOnlyFromLeaderAndLosesNoUpdatesOnFailover() throws Exception {
        await("a leader", () -> !writeHistory.leaseHolder().isEmpty());
        LoadGenerator loadGenerator = new LoadGenerator(davit.client());
        loadGenerator.start();

        String killed = writeHistory.leaseHolder();
        replica(killed).process().destroyForcibly();
        awaitFailoverFrom(killed);
        startReplica("fourth");

        String stopped = writeHistory.leaseHolder();
        replica(stopped).sendSignal("STOP");
        awaitFailoverFrom(stopped);
        replica(stopped).sendSignal("CONT");

        String cutOff = writeHistory.leaseHolder();
        replica(cutOff).proxy().blockTraffic();
        awaitFailoverFrom(cutOff);
        replica(cutOff).proxy().resetAndUnblockTraffic();

        Map<String, String> colours = loadGenerator.stop();
        Await.atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(50))
                .untilAsserted(() -> assertThat(colorsByConfigMapName())
                        .as("the lights of all lamps that are left")
                        .containsAllEntriesOf(colours));
        // What a process had already sent when it was stopped arrives once it goes on; the new leader corrects it.
        assertThat(writeHistory.nonLeaderWriters()).isSubsetOf(stopped);
    }

    private Map<String, String> colorsByConfigMapName() {
        return davit.client().configMaps().inNamespace("default").list().getItems().stream()
                .filter(each -> each.getMetadata().getName().startsWith("lamp-"))
                .collect(Collectors.toMap(each -> each.getMetadata().getName(), ReplicasTest::color));
    }

    private static String color(ConfigMap light) {
        return String.valueOf(light.getData().get("colour"));
    }

    private Replica replica(String name) {
        return Objects.requireNonNull(replicas.get(name));
    }

    private void startReplica(String name) throws IOException {
        TcpProxy proxy = TcpProxy.start(davit.url().getPort());
        replicas.put(
                name,
                Replica.start(name, writeKubeconfig(name, proxy.port()), proxy, directory.resolve(name + ".log")));
    }

    private Path writeKubeconfig(String name, int port) throws IOException {
        Config config = davit.config("admin");
        return Files.writeString(
                directory.resolve(name + ".yaml"), """
                apiVersion: v1
                kind: Config
                current-context: only
                contexts: [{name: only, context: {cluster: only, user: only, namespace: default}}]
                clusters: [{name: only, cluster: {server: "https://127.0.0.1:%d", certificate-authority-data: %s}}]
                users: [{name: only, user: {token: "%s"}}]
                """.formatted(port, config.getCaCertData(), config.getOauthToken()));
    }

    private void awaitFailoverFrom(String replica) throws Exception {
        await(
                "another leader than " + replica,
                () -> !writeHistory.leaseHolder().equals(replica));
        await("a write by the new leader", () -> writeHistory.lastWriter().equals(writeHistory.leaseHolder()));
    }

    private void await(String description, Callable<Boolean> condition) throws Exception {
        try {
            Await.atMost(TIMEOUT).pollInterval(Duration.ofMillis(50)).until(condition);
        } catch (ConditionTimeoutException e) {
            throw new AssertionError("timed out waiting for " + description + tailReplicaLogs(), e);
        }
    }

    /** The last lines of each replica. */
    private String tailReplicaLogs() throws IOException {
        StringBuilder all = new StringBuilder();
        for (String name : replicas.keySet()) {
            List<String> lines = Files.readAllLines(directory.resolve(name + ".log"));
            all.append("\n--- ").append(name).append('\n');
            lines.stream()
                    .skip(Math.max(0, lines.size() - 15))
                    .forEach(line -> all.append(line).append('\n'));
        }
        return all.toString();
    }
}
