package io.davit.e2e.kubernetes;

import static io.davit.e2e.Terminal.quote;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.e2e.Checkout;
import io.davit.e2e.RunningCommand;
import io.davit.e2e.Terminal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Builds the sample etcd operator as a user's project, and tests it with real etcd by {@code src/test/python/etcddrill}. */
@Tag("e2e")
class EtcdOperatorIT {

    private static final String DRILL_COMMAND = "python3 -B operators/e2e/src/test/python/etcddrill";

    @Test
    void keepsQuorumAndDataThroughEveryProcedure(
            @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path cluster, @TempDir Path project) throws Exception {
        String command = String.join(
                " ",
                DRILL_COMMAND,
                quote(cluster),
                quote(buildOperator(project)),
                System.getProperty("davit.etcddrill", ""));
        Node node = new Node(cluster);
        node.start(System.getProperty("kubernetes.newest"));
        try (RunningCommand drills = node.spawn(command)) {
            drills.awaitExit(1, TimeUnit.HOURS);
            System.out.print(Files.readString(drills.outputFile()));
        } finally {
            node.stop();
        }

        assertThat(cluster.resolve("audit.log"))
                .content()
                .contains("system:serviceaccount:etcd-operator-system:", "/eviction");
        assertThat(new IncidentCollector(node).forbiddenRequests()).isEmpty();
    }

    private static Path buildOperator(Path project) throws Exception {
        Terminal terminal = Checkout.newProjectTerminal(project);
        terminal.run("""
                set -e
                mkdir -p src/main/java/org/example
                cp -r %1$s/src-docs/samples/src/main/java/org/example/etcd src/main/java/org/example
                cp %1$s/operators/e2e/src/test/projects/etcd-operator/pom.xml .
                MAVEN_OPTS=-XX:TieredStopAtLevel=1 %1$s/mvnw -B -ntp package
                """.formatted(quote(Checkout.ROOT)));
        return terminal.directory().resolve("target");
    }
}
