package io.davit.app.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.app.node.TestMachine.Daemon;
import io.davit.cri.linux.HostInfo;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Prints what the agent costs. It has no thresholds. */
@EnabledIfSystemProperty(
        named = "davit.node-bench",
        matches = "true",
        disabledReason = "-Ddavit.node-bench=true runs it")
class NodeBenchTest {

    private static final int POD_COUNT = 100;
    private static final Duration SETTLE_TIME = Duration.ofSeconds(20);
    private static final Duration IDLE_TIME = Duration.ofSeconds(40);

    @Test
    void measuresPodStarts(@TempDir Path folder) throws Exception {
        TestMachine.requireContainers();
        try (TestMachine machine = new TestMachine(folder, "one")) {
            JoinedNode.start(machine);
            System.out.println(machine.run(TestMachine.javaCommand(
                                    PodStartBenchmark.class.getName(),
                                    machine.file("containerd.sock").toString())
                            .toArray(String[]::new))
                    .requireSuccess());
        }
    }

    @Test
    void measuresAnIdleAgent(@TempDir Path folder) throws Exception {
        TestMachine.requireContainers();
        try (TestMachine machine = new TestMachine(folder, "one")) {
            Daemon agent = JoinedNode.start(machine);
            machine.kubectl("create deployment idle --image=busybox:1 --replicas=" + POD_COUNT);
            TestMachine.eventually(
                    () -> assertThat(machine.kubectl("get deployment idle -o 'jsonpath={.status.readyReplicas}'"))
                            .isEqualTo(Integer.toString(POD_COUNT)));
            Thread.sleep(SETTLE_TIME);
            ProcessHandle process = agent.process();
            Duration before = process.info().totalCpuDuration().orElseThrow();
            Thread.sleep(IDLE_TIME);
            Duration used = process.info().totalCpuDuration().orElseThrow().minus(before);
            String resident = HostInfo.readFileOrEmpty("/proc/" + process.pid() + "/status")
                    .lines()
                    .filter(line -> line.startsWith("VmRSS"))
                    .findFirst()
                    .orElseThrow();
            System.out.printf(
                    "agent with %d idle pods: %.1f%% of a core, %d MiB resident%n",
                    POD_COUNT,
                    100.0 * used.toMillis() / IDLE_TIME.toMillis(),
                    Long.parseLong(resident.replaceAll("\\D", "")) / 1024);
        }
    }
}
