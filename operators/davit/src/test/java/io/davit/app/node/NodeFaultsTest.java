package io.davit.app.node;

import static io.davit.app.node.TestMachine.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.app.node.TestMachine.Daemon;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Random;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** A node in trouble. {@code -Ddavit.kills=MINUTES} runs these, and says for how long the agent and containerd are killed. */
@EnabledIfSystemProperty(named = "davit.kills", matches = "\\d+", disabledReason = "-Ddavit.kills=10 runs it")
class NodeFaultsTest {

    private static final String WORKLOAD_MANIFESTS = """
            {apiVersion: v1, kind: Pod, metadata: {name: steady}, spec: {containers: [{name: c, image: 'busybox:1'}]}}
            ---
            {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 80}]}}
            ---
            {apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: web}, spec: {podSelector: {matchLabels: {app: web}}}}
            ---
            {apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}},
             spec: {terminationGracePeriodSeconds: 3, initContainers: [{name: i, image: 'busybox:1', command: ['true']}], containers: [{name: c, image: 'busybox:1'}]}}}}""";

    @TempDir
    Path folder;

    @BeforeAll
    static void requireContainers() throws Exception {
        TestMachine.requireContainers();
    }

    @Test
    void podsConvergeWithoutLeaksWhileAgentAndRuntimeAreKilled() throws Exception {
        long seed = Long.getLong("davit.seed", System.nanoTime());
        Random random = new Random(seed);
        try (TestMachine machine = new TestMachine(folder, "one")) {
            Daemon agent = JoinedNode.start(machine);
            machine.apply(WORKLOAD_MANIFESTS);
            machine.kubectl("wait --for=condition=Ready pod/steady --timeout=180s");
            int rounds = 0;
            long end = System.nanoTime()
                    + Duration.ofMinutes(Long.getLong("davit.kills")).toNanos();
            for (; System.nanoTime() < end; rounds++) {
                machine.apply("""
                        {apiVersion: v1, kind: Pod, metadata: {name: once-%d, labels: {app: once}},
                         spec: {restartPolicy: OnFailure, containers: [{name: c, image: 'busybox:1', command: [sleep, '1']}]}}""".formatted(rounds));
                machine.kubectl(
                        random.nextBoolean()
                                ? "scale deployment/web --replicas=" + random.nextInt(5)
                                : "delete pods -l app=web --wait=false");
                Thread.sleep(random.nextInt(2_000)); // at a random point of that work
                int victims = 1 + random.nextInt(3);
                if ((victims & 1) != 0) {
                    agent.kill();
                }
                if ((victims & 2) != 0) {
                    machine.containerd().kill();
                    machine.startContainerd();
                    eventually(() -> machine.run("ctr", "-a", "containerd.sock", "version")
                            .requireSuccess());
                }
                if ((victims & 1) != 0) {
                    agent = machine.startNode("node", "join");
                    agent.awaitLine(" is ready at ");
                }
            }
            System.out.printf("%d kills with -Ddavit.seed=%d%n", rounds, seed);

            machine.kubectl("scale deployment/web --replicas=3");
            int all = rounds;
            eventually(() -> {
                assertThat(machine.kubectl("get pods -l app=web --no-headers").lines())
                        .hasSize(3)
                        .allMatch(line -> line.contains("1/1") && line.contains("Running"));
                assertThat(machine.kubectl("get pods -l app=once --no-headers").lines())
                        .hasSize(all)
                        .allMatch(line -> line.contains("Completed"));
            });
            assertThat(machine.kubectl(
                            "get pod steady -o 'jsonpath={.status.phase} {.status.containerStatuses[0].restartCount}'"))
                    .isEqualTo("Running 0");
            machine.kubectl("delete deployments,pods --all --timeout=180s");
            eventually(() -> assertThat(machine.listLeakedResources()).isEmpty());
            eventually(() -> assertThat(machine.sh("nft list table ip davit").requireSuccess())
                    .doesNotContain("default/web", "ingress-10."));
        }
    }

    @Test
    void evictsPodsUnderMemoryPressure() throws IOException {
        try (TestMachine machine = new TestMachine(folder, "one")) {
            Daemon agent = JoinedNode.start(machine);
            machine.apply(
                    "{apiVersion: v1, kind: Pod, metadata: {name: victim}, spec: {containers: [{name: c, image: 'busybox:1'}]}}");
            machine.kubectl("wait --for=condition=Ready pod/victim --timeout=180s");
            agent.stop();

            machine.startNode("node", "join", "--eviction-hard=memory.available<100%");

            eventually(() -> assertThat(
                            machine.kubectl(
                                    "get pod victim -o 'jsonpath={.status.reason}: {.status.message} {.status.containerStatuses[0].state.*.exitCode}'"))
                    .startsWith("Evicted: The node was low on resource: memory.")
                    .endsWith(" 0"));
            machine.kubectl("wait --for=condition=MemoryPressure node/one --timeout=60s");
        }
    }
}
