package io.davit.app.backup;

import static io.davit.app.backup.SimulatedCluster.deployment;
import static io.davit.app.backup.SimulatedCluster.dumpSource;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.app.backup.SimulatedCluster.Output;
import io.davit.crds.backup.Restore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Scripts and Restores of earlier releases name no prerequisites. Here the database cannot start without {@code registry},
 * which has no role that would suggest it. Each restore first waits two minutes for the database, so they run concurrently.
 */
@Tag("e2e")
class UnnamedPrerequisitesTest {

    private static final String NEEDS_REGISTRY =
            "affinity: {podAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: kubernetes.io/hostname, namespaces: [NS-system], labelSelector: {matchLabels: {app: registry}}}]}}, ";

    private static SimulatedCluster cluster;
    private static Future<Output> recoverCommand;
    private static Future<Output> restoreCommand;
    private static Future<Restore.Status> restoreResource;

    @BeforeAll
    static void restoreIntoAnotherCluster(@TempDir Path temp) throws IOException {
        try (SimulatedCluster lost = new SimulatedCluster(temp, "lost")) {
            backUp(lost, "recovered");
            backUp(lost, "restored");
            backUp(lost, "declared");
        }
        cluster = new SimulatedCluster(temp, "replacement");
        try (ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor()) {
            recoverCommand = executor.submit(() -> cluster.davitBackup("recover recovered --overwrite --yes", _ -> {}));
            restoreCommand = executor.submit(() -> cluster.davitBackup("restore restored", _ -> {}));
            restoreResource = executor.submit(() -> cluster.restore("declared", "backup: declared"));
        }
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @Test
    void recoverCommandReportsTheWorkloadsThatRanBeforeTheDump() throws Exception {
        Output output = recoverCommand.get();

        assertRestoredWithWarning("recovered", output.text(), "--prerequisite");
        assertThat(output.exitCode()).as(output.text()).isZero();
    }

    @Test
    void restoreCommandReportsTheWorkloadsThatRanBeforeTheDump() throws Exception {
        Output output = restoreCommand.get();

        assertRestoredWithWarning("restored", output.text(), "--prerequisite");
        assertThat(output.exitCode()).as(output.text()).isZero();
    }

    @Test
    void restoreResourceReportsTheWorkloadsThatRanBeforeTheDump() throws Exception {
        Restore.Status status = restoreResource.get();

        assertThat(status.failed()).as("%s", status).isZero();
        assertRestoredWithWarning("declared", String.valueOf(status.warnings()), "stages.prerequisites");
    }

    private static void backUp(SimulatedCluster lost, String namespace) {
        lost.apply(namespace + "-system", deployment("registry", false));
        lost.installOperatedDatabase(
                namespace, deployment("db", true).replace("terminationGrace", NEEDS_REGISTRY + "terminationGrace"));
        lost.apply(namespace, deployment("shop", false));
        lost.write(namespace, "db", "old");
        lost.backUp(
                namespace,
                "first",
                "{cluster: true, selector: {matchExpressions: [{key: case, operator: In, values: [NS, NS-system]}]}}, "
                        + dumpSource(true));
    }

    /** The client {@code shop} is not in the warning, because it starts after the dump. */
    private static void assertRestoredWithWarning(String namespace, String report, String setting) {
        assertThat(report)
                .contains(
                        "their writes: deployments.apps/%1$s-system/operator, deployments.apps/%1$s-system/registry;"
                                .formatted(namespace),
                        "name that in " + setting);
        assertThat(cluster.rows(namespace, "db")).containsExactly("old");
        assertThat(cluster.replicas(namespace, "shop")).isOne();
    }
}
