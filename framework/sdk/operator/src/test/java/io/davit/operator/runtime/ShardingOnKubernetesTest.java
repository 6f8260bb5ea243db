package io.davit.operator.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.await.Await;
import io.davit.generator.crd.CrdGenerator;
import io.davit.operator.Desired;
import io.davit.operator.External;
import io.davit.operator.Operator;
import io.davit.operator.Progress;
import io.davit.operator.Resources;
import io.davit.operator.runtime.api.KubernetesJson;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;

/**
 * Three sharded replicas, each a process, against kube-apiserver. Each resource has a background task that logs when it
 * starts and stops, by the monotonic clock that all processes of a Linux host share.
 */
@Tag("e2e")
class ShardingOnKubernetesTest {

    private static final Path CONTROL_PLANE_SCRIPT = Path.of("../../../operators/e2e/src/test/sh/control-plane");
    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final List<String> ITEM_NAMES =
            IntStream.range(0, 30).mapToObj(i -> "item-" + i).toList();

    @Operator(name = "notes")
    static class Notes {

        @Desired
        ConfigMap note(Item item) {
            return new ConfigMapBuilder().addToData("value", item.value()).build();
        }

        @External(keep = true, endless = true)
        String follow(Item item, Progress<String> progress) throws InterruptedException {
            System.out.println("task start " + Resources.name(item) + " " + System.nanoTime());
            try {
                progress.report("following");
                new CountDownLatch(1).await();
                return "unreachable";
            } finally {
                System.out.println("task stop " + Resources.name(item) + " " + System.nanoTime());
            }
        }

        public static void main(String[] arguments) {
            new SpringApplicationBuilder(TestServer.Application.class, Notes.class)
                    .web(WebApplicationType.NONE)
                    .run(arguments);
        }
    }

    /** @param stopNanos {@link Long#MAX_VALUE} while the task runs */
    private record Task(String resource, long startNanos, long stopNanos) {

        /** A process does nothing after a SIGSTOP or SIGKILL, although its log shows the task as running. */
        Task truncateAt(long signal) {
            return startNanos < signal ? new Task(resource, startNanos, Math.min(stopNanos, signal)) : this;
        }
    }

    private record Replica(Process process, Path log) {

        List<Task> readTasksFromLog() throws IOException {
            List<Task> tasks = new ArrayList<>();
            Map<String, Long> started = new HashMap<>();
            String text = Files.readString(log);
            text.substring(0, text.lastIndexOf('\n') + 1)
                    .lines()
                    .filter(line -> line.startsWith("task "))
                    .map(line -> line.split(" ", -1))
                    .forEach(words -> {
                        if (words[1].equals("start")) {
                            started.put(words[2], Long.parseLong(words[3]));
                        } else {
                            long start = Objects.requireNonNull(started.remove(words[2]));
                            tasks.add(new Task(words[2], start, Long.parseLong(words[3])));
                        }
                    });
            started.forEach((resource, start) -> tasks.add(new Task(resource, start, Long.MAX_VALUE)));
            return tasks;
        }

        List<String> activeResources() throws IOException {
            return readTasksFromLog().stream()
                    .filter(task -> task.stopNanos() == Long.MAX_VALUE)
                    .map(Task::resource)
                    .toList();
        }

        /** Returns the time by which the signal had been sent. */
        long sendSignal(String name) throws Exception {
            runCommand("sh", "-c", "kill -" + name + " " + process.pid());
            return System.nanoTime();
        }
    }

    @TempDir
    Path directory;

    private final List<Replica> replicas = new ArrayList<>();

    @AfterEach
    void stop() throws Exception {
        for (Replica replica : replicas) {
            replica.process().destroyForcibly().waitFor();
        }
        runCommand(CONTROL_PLANE_SCRIPT.toString(), "down", directory.toString());
    }

    private static void runCommand(String... command) throws Exception {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = String.join("\n", process.inputReader().lines().toList());
        assertThat(process.waitFor()).as(output).isZero();
    }

    private Replica startReplica() throws IOException {
        Path log = directory.resolve("replica-" + replicas.size() + ".out");
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-Xmx128m",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Notes.class.getName(),
                        "--davit.operator.kubeconfig=" + directory.resolve("kubeconfig"),
                        "--davit.operator.sharding.enabled=true",
                        "--davit.operator.leader-election.lease-duration=5s",
                        "--davit.operator.leader-election.renew-deadline=4s",
                        "--davit.operator.leader-election.retry-period=300ms")
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        replicas.add(new Replica(process, log));
        return replicas.getLast();
    }

    /** Changes every resource, and waits until exactly these replicas have divided and reconciled them. */
    private static void updateAllAndAwait(KubernetesClient client, String value, Replica... active) {
        for (String name : ITEM_NAMES) {
            Item item = new Item();
            item.setMetadata(Items.metadataBuilder(name).build());
            item.setSpec(new Item.Spec(value));
            client.resource(item).serverSideApply();
        }
        Await.atMost(TIMEOUT).pollInterval(Duration.ofMillis(200)).untilAsserted(() -> {
            List<String> all = new ArrayList<>();
            for (Replica replica : active) {
                assertThat(replica.activeResources())
                        .as(Files.readString(replica.log()))
                        .isNotEmpty();
                all.addAll(replica.activeResources());
            }
            assertThat(all).containsExactlyInAnyOrderElementsOf(ITEM_NAMES);
            assertThat(client.configMaps()
                            .inNamespace("default")
                            .withLabel("notes/part")
                            .list()
                            .getItems())
                    .hasSameSizeAs(ITEM_NAMES)
                    .allMatch(note -> value.equals(note.getData().get("value")));
        });
    }

    @Test
    void shardsStayExclusiveWhileReplicasJoinPauseAndCrash() throws Exception {
        runCommand(CONTROL_PLANE_SCRIPT.toString(), "up", directory.toString());
        try (KubernetesClient client = new KubernetesClientBuilder()
                .withConfig(
                        Config.fromKubeconfig(directory.resolve("kubeconfig").toFile()))
                .withKubernetesSerialization(new KubernetesJson().serialization())
                .build()) {
            CrdGenerator.of(List.of(Item.class))
                    .forEach(crd -> client.resource(crd).serverSideApply());
            Replica steady = startReplica();
            Replica paused = startReplica();
            Await.atMost(TIMEOUT).until(() -> Files.readString(steady.log()).contains("reconciles"));
            updateAllAndAwait(client, "two replicas", steady, paused);

            Replica killed = startReplica();
            updateAllAndAwait(client, "three replicas", steady, paused, killed);

            long pausedAt = paused.sendSignal("STOP");
            updateAllAndAwait(client, "one is paused", steady, killed);
            paused.sendSignal("CONT");
            updateAllAndAwait(client, "it has resumed", steady, paused, killed);

            long killedAt = killed.sendSignal("KILL");
            updateAllAndAwait(client, "one was killed", steady, paused);

            List<Task> tasks = Stream.of(
                            steady.readTasksFromLog().stream(),
                            paused.readTasksFromLog().stream().map(task -> task.truncateAt(pausedAt)),
                            killed.readTasksFromLog().stream().map(task -> task.truncateAt(killedAt)))
                    .flatMap(each -> each)
                    .sorted(Comparator.comparingLong(Task::startNanos))
                    .toList();
            Map<String, Task> latest = new HashMap<>();
            for (Task task : tasks) {
                Task before = latest.put(task.resource(), task);
                if (before != null) {
                    assertThat(task.startNanos())
                            .as("%s after %s", task, before)
                            .isGreaterThan(before.stopNanos());
                }
            }
        }
    }
}
