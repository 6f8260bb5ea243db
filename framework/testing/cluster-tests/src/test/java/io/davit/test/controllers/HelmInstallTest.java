package io.davit.test.controllers;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.runtime.schedule.OperatorClock;
import io.davit.test.DavitExtension;
import io.davit.test.TestNodes;
import io.davit.test.kubectl.KubectlSession;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The helm on the PATH installs a chart and waits until it works. */
@Tag("e2e")
class HelmInstallTest {

    @RegisterExtension
    static final DavitExtension davit = new DavitExtension();

    @TempDir
    static Path folder;

    private static AutoCloseable controllers = () -> {};

    private record HelmResult(int exitCode, String output) {}

    @BeforeAll
    static void start() throws IOException {
        KubectlSession.of(davit.running(), folder); // writes the kubeconfig
        controllers = new ControlPlaneOfTests()
                .start(davit.running().config("admin"), new TestNodes(3, ""), new OperatorClock(Clock.systemUTC()));
    }

    @AfterAll
    static void stop() throws Exception {
        controllers.close();
    }

    private static HelmResult helmInstall(String release, String timeout, String... extraArgs) throws Exception {
        Path chart = Path.of(Objects.requireNonNull(HelmInstallTest.class.getResource("/charts/shop"))
                .toURI());
        List<String> command = new ArrayList<>(List.of(
                "helm", "install", release, chart.toString(), "--wait", "--wait-for-jobs", "--timeout", timeout));
        command.addAll(List.of(extraArgs));
        Path out = folder.resolve(release + ".out");
        ProcessBuilder helm =
                new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(out.toFile());
        helm.environment().put("KUBECONFIG", folder.resolve("config").toString());
        helm.environment().put("HOME", folder.toString());
        Process running = helm.start();
        assertThat(running.waitFor(2, TimeUnit.MINUTES)).isTrue();
        return new HelmResult(running.exitValue(), Files.readString(out));
    }

    @Test
    void waitsForDeploymentStatefulSetAndJob() throws Exception {
        HelmResult installed = helmInstall("shop", "90s");

        assertThat(installed.exitCode()).as(installed.output()).isZero();
        assertThat(installed.output()).contains("STATUS: deployed");
    }

    @Test
    void failsIfAnImageCannotBePulled() throws Exception {
        assertTimedOut(helmInstall("unknown", "6s", "--set", "image=nowhere.invalid/shop:1"), "unknown-web");
    }

    @Test
    void failsIfAProbeNeverPasses() throws Exception {
        assertTimedOut(
                helmInstall("slow", "6s", "--set", "annotations.simulated\\.davit\\.io/ready-after=1h"), "slow-web");
    }

    private static void assertTimedOut(HelmResult printed, String deployment) {
        assertThat(printed.exitCode()).as(printed.output()).isNotZero();
        assertThat(printed.output())
                .contains("resource Deployment/default/" + deployment + " not ready. status: InProgress")
                .contains("context deadline exceeded");
    }
}
