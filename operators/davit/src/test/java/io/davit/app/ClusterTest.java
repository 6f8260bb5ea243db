package io.davit.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.admin.client.ClientConfig;
import io.davit.admin.client.RawApiClient;
import io.davit.await.Await;
import io.davit.model.json.Json;
import io.davit.storage.etcd.NeedsEtcd;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import tools.jackson.databind.node.ObjectNode;

/** A cluster of servers as its users have it: a process for each, and what they print. */
@NeedsEtcd
@Timeout(400)
class ClusterTest {

    private static final String CONFIG_MAPS_PATH = "/api/v1/namespaces/default/configmaps/";

    @TempDir
    Path tempDir;

    private final Map<String, UpProcess> runningServers = new HashMap<>();

    @AfterEach
    void stop() {
        runningServers.values().forEach(UpProcess::kill);
    }

    @Test
    void restartNeitherPrintsNorReplacesJoinToken() throws Exception {
        startServer("a", "--cluster");
        assertThat(server("a").joinArguments()).contains("--token");
        ObjectNode before = getBootstrapTokenSecret();
        server("a").stop();

        startServer("a", "--cluster");

        Await.atMost(Duration.ofMinutes(1)).until(() -> server("a").output().contains("To join another"));
        assertThat(server("a").output()).contains("./davit member add").doesNotContain("--token", "KEY=");
        assertThat(getBootstrapTokenSecret()).isEqualTo(before);
    }

    @Test
    void addsRestartsAndReplacesClusterMembers() throws Exception {
        startServer("a", "--cluster");
        List<String> joinArguments = server("a").joinArguments();
        startServer("b", joinArguments.toArray(String[]::new));
        startServer("c", joinArguments.toArray(String[]::new));
        assertThat(listMembers("a"))
                .filteredOn(line -> line.contains("running"))
                .hasSize(3);

        writeConfigMap("a", "first");
        assertThat(hasConfigMap("c", "first")).isTrue();

        // all are killed, and come back in another order
        List<ProcessHandle> left = new ArrayList<>();
        for (String name : List.of("a", "b", "c")) {
            left.add(etcdProcess(name));
            server(name).kill();
        }
        for (ProcessHandle etcd : left) {
            etcd.onExit().get(20, TimeUnit.SECONDS);
        }
        launchServer("c");
        launchServer("b");
        server("c").awaitReady();
        server("b").awaitReady();
        assertThat(hasConfigMap("b", "first")).isTrue();

        // a is lost with its data
        delete(tempDir.resolve("a"));
        String lost = listMembers("b").stream()
                .filter(line -> line.contains("unreachable"))
                .map(line -> line.split(" ", 2)[0])
                .findFirst()
                .orElseThrow();
        List<String> replacing =
                new ArrayList<>(UpProcess.parseJoinArguments(run("member", "add", "--data", dataDirectory("b"))));
        replacing.addAll(List.of("--replace", lost));
        startServer("d", replacing.toArray(String[]::new));
        assertThat(listMembers("d"))
                .hasSize(4)
                .filteredOn(line -> line.contains("running"))
                .hasSize(3);
        assertThat(hasConfigMap("d", "first")).isTrue();
    }

    @Test
    void migratesExistingObjectsToEtcd() throws Exception {
        startServer("a");
        writeConfigMap("a", "before");
        server("a").stop();

        startServer("a", "--cluster");
        assertThat(hasConfigMap("a", "before")).isTrue();
        server("a").stop();
        startServer("a");
        assertThat(hasConfigMap("a", "before")).isTrue();
        assertThat(listMembers("a")).hasSize(2);
    }

    private ObjectNode getBootstrapTokenSecret() {
        try (RawApiClient api = openClient("a")) {
            RawApiClient.ApiResponse response =
                    api.get("/api/v1/namespaces/kube-system/secrets/bootstrap-token-davit0");
            assertThat(response.isOk()).isTrue();
            return response.body();
        }
    }

    private void startServer(String name, String... extraFlags) throws IOException {
        launchServer(name, extraFlags);
        server(name).awaitReady();
    }

    private void launchServer(String name, String... extraFlags) throws IOException {
        runningServers.put(name, UpProcess.start(tempDir.resolve(name), extraFlags));
    }

    private UpProcess server(String name) {
        return Objects.requireNonNull(runningServers.get(name), name);
    }

    private String dataDirectory(String name) {
        return tempDir.resolve(name).toString();
    }

    private ProcessHandle etcdProcess(String name) throws IOException {
        String pid = Files.readString(tempDir.resolve(name).resolve("etcd/pid"));
        return ProcessHandle.of(Long.parseLong(pid)).orElseThrow();
    }

    /** With the line of heads. */
    private List<String> listMembers(String name) {
        return run("member", "list", "--data", dataDirectory(name)).lines().toList();
    }

    private void writeConfigMap(String name, String map) {
        ObjectNode object = Json.object().put("apiVersion", "v1").put("kind", "ConfigMap");
        object.putObject("metadata").put("name", map);
        try (RawApiClient api = openClient(name)) {
            assertThat(api.apply(CONFIG_MAPS_PATH + map, object).code()).isLessThan(300);
        }
    }

    private boolean hasConfigMap(String name, String map) {
        try (RawApiClient api = openClient(name)) {
            return api.get(CONFIG_MAPS_PATH + map).isOk();
        }
    }

    private RawApiClient openClient(String name) {
        return new RawApiClient(ClientConfig.read(tempDir.resolve(name).resolve("kubeconfig")));
    }

    private static String run(String... arguments) {
        StringWriter output = new StringWriter();
        CommandLine davit = Davit.commandLine();
        int code = davit.setOut(new PrintWriter(output))
                .setErr(new PrintWriter(output))
                .execute(arguments);
        assertThat(code).as(output.toString()).isZero();
        return output.toString();
    }

    private static void delete(Path directory) throws IOException {
        try (var files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}
