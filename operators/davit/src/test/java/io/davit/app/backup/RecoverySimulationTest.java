package io.davit.app.backup;

import static io.davit.app.backup.SimulatedCluster.deployment;
import static io.davit.app.backup.SimulatedCluster.deploymentOnNfs;
import static io.davit.app.backup.SimulatedCluster.failingDumpSource;
import static io.davit.app.backup.SimulatedCluster.helmRevision;
import static io.davit.app.backup.SimulatedCluster.pvc;
import static io.davit.app.backup.SimulatedCluster.staticPv;
import static io.davit.app.backup.SimulatedCluster.staticPvc;
import static io.davit.app.backup.SimulatedCluster.unavailableWebhook;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.app.backup.SimulatedCluster.Output;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ManagedFieldsEntry;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Generates applications, and kills {@code davit backup recover} at each of its stages. Between the attempts, the
 * applications write, GitOps scales them, and the lost cluster creates newer runs.
 */
@Tag("e2e")
class RecoverySimulationTest {

    private static final int SEEDS = 8;

    /** Parts of the lines at which an attempt is killed, in the order in which they are printed. */
    private static final List<String> STAGES = List.of(
            "stopping ",
            "restoring namespaces",
            "restoring configmaps",
            "restoring volumes/",
            "restoring owner references",
            "restoring deployments",
            "running its command",
            "restarting ",
            "restoring validatingwebhookconfigurations");

    private final Set<String> killedStages = ConcurrentHashMap.newKeySet();

    private final Set<String> failedDumps = ConcurrentHashMap.newKeySet();

    @TempDir
    Path temp;

    @Test
    void keepsItsGuaranteesWhenInterrupted() throws IOException {
        int firstSeed = Integer.getInteger("davit.recovery.seed", 1);
        try (SimulatedCluster lost = new SimulatedCluster(temp, "lost");
                SimulatedCluster replacement = new SimulatedCluster(temp, "replacement")) {
            assertThat(IntStream.range(firstSeed, firstSeed + SEEDS)
                            .mapToObj(seed -> new Scenario(seed, lost, replacement))
                            .gather(Gatherers.mapConcurrent(4, Scenario::runOrExplain))
                            .flatMap(Optional::stream))
                    .isEmpty();
        }
        assertThat(killedStages).containsAll(STAGES);
        assertThat(failedDumps).isNotEmpty();
    }

    /** Ends a command without running its error handling. */
    private static final class Killed extends Error {
        private static final long serialVersionUID = 1;
    }

    /**
     * {@code files} has a volume, and {@code db} a dump. Its clients are {@code shop}, which has a role, and {@code billing} in
     * another namespace. {@code archive} has a static volume, and {@code gallery} an inline one.
     */
    private final class Scenario {

        private final Random random;
        private final SimulatedCluster lost;
        private final SimulatedCluster cluster;
        private final String namespace;
        private final boolean rebuilt;
        private final boolean dumpCoversPvc;
        private final boolean operated;
        private final boolean sourceNamesOperator;
        private final boolean hasStaticVolume;
        private final boolean rehearsal;
        private final List<String> log = new CopyOnWriteArrayList<>();

        /** The rows that each application has accepted since the user last approved losing its data. */
        private final Map<String, List<String>> accepted =
                Map.of("files", new CopyOnWriteArrayList<>(), "db", new CopyOnWriteArrayList<>());

        private final Set<String> scaledByGitOps = new HashSet<>();
        private volatile boolean killed;
        private volatile boolean dumpFails;
        private @Nullable String approvedCommand;
        private int writes;

        Scenario(int seed, SimulatedCluster lost, SimulatedCluster cluster) {
            this.random = new Random(seed * 7919L);
            this.lost = lost;
            this.cluster = cluster;
            this.namespace = "seed-" + seed;
            this.rebuilt = seed % 2 == 1;
            this.dumpCoversPvc = random.nextInt(3) > 0;
            this.operated = seed % 4 >= 2;
            this.sourceNamesOperator = seed % 8 >= 4;
            this.hasStaticVolume = seed % 3 == 0;
            this.rehearsal = seed % 3 == 1;
        }

        Optional<String> runOrExplain() {
            try {
                run();
                return Optional.empty();
            } catch (AssertionError | RuntimeException e) {
                return Optional.of("%s: %s%n%s".formatted(namespace, e, String.join("\n", log)));
            }
        }

        private void run() {
            backUp();
            if (rebuilt) {
                install(cluster, "rebuilt");
                cluster.apply(namespace, helmRevision(1, "deployed", "rebuilt"));
                scaledByGitOps.add("shop");
            }
            assertPlanNamesWhatCannotWork();
            boolean newerRun = false;
            for (String stage : STAGES) {
                Runnable endFault = stage.equals("restoring owner references") && random.nextBoolean()
                        ? leaveVolumesPartlyWritten()
                        : () -> {};
                if (stage.equals("running its command") && random.nextBoolean()) {
                    failTheDump();
                }
                attempt(random.nextInt(4) > 0, stage);
                endFault.run();
                if (!newerRun && hasStoredPlan()) {
                    newerRun = true;
                    lost.write(namespace, "files", "newer");
                    lost.backUp(namespace, "newer", sources());
                }
                if (letApplicationsRun() && random.nextBoolean()) {
                    attempt(false, null);
                }
            }
            Output last = attempt(true, null).orElseThrow();
            assertThat(last.exitCode()).isZero();
            assertComplete();

            letApplicationsRun();
            assertThat(attempt(true, null).orElseThrow().text()).doesNotContain("Overwrite");
            assertToolsWork();
        }

        private void assertPlanNamesWhatCannotWork() {
            String plan = cluster.davitBackup(command("--dry-run"), _ -> {}).text();
            assertThat(plan).contains("nfs files.example.com:/gallery");
            if (hasStaticVolume) {
                assertThat(plan).contains("Cannot restore volumes/%s/archive".formatted(namespace));
                cluster.apply(namespace, staticPv("archive"));
            }
        }

        /** Neither the next attempt nor a plain Restore may then start a client. */
        private void failTheDump() {
            dumpFails = true;
            attempt(true, null);
            dumpFails = false;
            if (failedDumps.contains(namespace)) {
                assertThat(cluster.restore(namespace, "backup: %1$s, namespaces: [%1$s-far]".formatted(namespace))
                                .failed())
                        .isPositive();
                assertThat(attempt(false, null).orElseThrow().exitCode()).isOne();
            }
        }

        private String command(String options) {
            return "recover %s %s %s %s"
                    .formatted(
                            namespace,
                            options,
                            rehearsal ? "--rehearsal" : "",
                            operated && !sourceNamesOperator ? "--prerequisite " + operatorName() : "");
        }

        private String operatorName() {
            return "deployments.apps/%s-system/operator".formatted(namespace);
        }

        /** Approves as a script or as the runbook does. Without a new approval, it repeats the last approved command. */
        private String chooseCommand(boolean overwrite) {
            if (overwrite) {
                approvedCommand = random.nextBoolean()
                        ? cluster.davitBackup(command("--overwrite --dry-run"), _ -> {})
                                .nextCommand()
                        : null;
            }
            return approvedCommand != null ? approvedCommand : command(overwrite ? "--overwrite --yes" : "--yes");
        }

        private void install(SimulatedCluster target, String row) {
            target.apply(namespace, pvc("files"), deployment("files", true));
            if (operated) {
                target.installOperatedDatabase(namespace);
            } else {
                target.apply(namespace, pvc("db"), deployment("db", true));
            }
            target.installWithRole(namespace, namespace, "shop", "apiGroups: [''], resources: [configmaps]");
            accepted.keySet().forEach(name -> target.write(namespace, name, row));
        }

        private void backUp() {
            install(lost, "backed-up");
            lost.apply(namespace + "-far", deployment("billing", false), deploymentOnNfs("gallery"));
            if (hasStaticVolume) {
                lost.apply(namespace, staticPv("archive"), staticPvc("archive"), deployment("archive", true));
                lost.write(namespace, "archive", "backed-up");
            }
            lost.apply(
                    namespace,
                    "{apiVersion: v1, kind: ConfigMap, metadata: {name: settings, labels: {case: NS}}, data: {color: red}}",
                    helmRevision(1, "superseded", "first"),
                    helmRevision(2, "deployed", "lost"),
                    unavailableWebhook());
            lost.backUp(namespace, "first", sources());
        }

        private String sources() {
            String dump = failingDumpSource(dumpCoversPvc);
            return "{cluster: true, selector: {matchExpressions: [{key: case, operator: In, values: [NS, NS-far, NS-system]}]}, volumes: {}}, "
                    + (operated && sourceNamesOperator
                            ? dump.replace("dump:", "prerequisites: [%s], dump:".formatted(operatorName()))
                            : dump);
        }

        private boolean hasStoredPlan() {
            return cluster.api
                    .list(ConfigMap.class, "default")
                    .anyMatch(
                            each -> each.getData().getOrDefault("plan.json", "").contains(namespace + "-first"));
        }

        /** Denies the annotation that ends the restore of a volume. */
        private Runnable leaveVolumesPartlyWritten() {
            log.add("-- volumes stay partly written");
            return cluster.deny(
                    namespace,
                    "persistentvolumeclaims",
                    "has(object.metadata.annotations) && object.metadata.annotations[?'davit.io/restored-from'].orValue('').startsWith('default/NS/')",
                    pvc("probe")
                            .replace(
                                    "labels:",
                                    "namespace: default, annotations: {davit.io/restored-from: default/NS/}, labels:"));
        }

        /** Returns the output, unless the attempt was killed. */
        private Optional<Output> attempt(boolean overwrite, @Nullable String killAt) {
            log.add("-- recover, overwrite=%s, kill at %s".formatted(overwrite, killAt));
            killed = false;
            Optional<Output> output;
            try {
                output = Optional.of(
                        cluster.davitBackup(chooseCommand(overwrite), line -> onLine(line, overwrite, killAt)));
            } catch (Killed e) {
                output = Optional.empty();
            }
            assertSafe();
            output.filter(_ -> !killed).ifPresent(this::assertTruthful);
            return output;
        }

        private void onLine(String line, boolean overwrite, @Nullable String killAt) {
            if (killed) {
                throw new Killed();
            }
            log.add(line.lines().findFirst().orElse(""));
            if (line.startsWith("Plan for run")) {
                assertThat(line).contains(namespace + "-first");
            }
            if (line.startsWith("  Overwrite ")) {
                assertThat(overwrite).as("a new approval").isTrue();
                if (!line.endsWith("/archive")) {
                    rowsOf(line.endsWith("/files") ? "files" : "db").clear();
                }
            }
            if (line.contains("running its command")) {
                assertThat(cluster.pods(namespace, "shop"))
                        .as("clients during the dump")
                        .isEmpty();
                assertThat(cluster.pods(namespace + "-far", "billing")).isEmpty();
                assertThat(cluster.replicas(namespace + "-system", "operator")).isEqualTo(operated ? 1 : 0);
                cluster.letDumpSucceed(namespace, !dumpFails);
                if (dumpFails) {
                    failedDumps.add(namespace);
                }
            }
            if (killAt != null && line.contains(killAt)) {
                killed = true;
                killedStages.add(killAt);
                throw new Killed();
            }
        }

        private List<String> rowsOf(String application) {
            return accepted.getOrDefault(application, List.of());
        }

        /** Lets GitOps start some of the workloads that exist, and the running ones write. Returns whether any did. */
        private boolean letApplicationsRun() {
            int before = writes;
            for (String name : List.of("files", "db", "shop")) {
                boolean briefly = false;
                if (exists(name) && cluster.replicas(namespace, name) == 0 && random.nextInt(3) == 0) {
                    briefly = !name.equals("shop") && random.nextBoolean();
                    scale(name, 1);
                }
                if (accepted.containsKey(name) && cluster.replicas(namespace, name) > 0 && random.nextInt(4) > 0) {
                    String row = "row-" + ++writes;
                    log.add("-- %s accepts %s".formatted(name, row));
                    cluster.write(namespace, name, row);
                    rowsOf(name).add(row);
                }
                if (briefly) {
                    scale(name, 0);
                    attempt(false, null);
                }
            }
            return writes > before;
        }

        private void scale(String name, int replicas) {
            log.add("-- GitOps scales %s to %d".formatted(name, replicas));
            scaledByGitOps.add(name);
            cluster.scale(namespace, name, replicas);
        }

        private boolean exists(String name) {
            return cluster.api.get(Deployment.class, namespace, name).isPresent();
        }

        private void assertSafe() {
            if (rehearsal) {
                assertThat(cluster.pods(namespace + "-far", "gallery")).isEmpty();
            }
            if (!cluster.pods(namespace + "-far", "billing").isEmpty()) {
                assertThat(cluster.rows(namespace, "db")).startsWith("backed-up");
            }
            assertThat(lost.pvs(namespace))
                    .filteredOn(pv -> !pv.endsWith("-archive"))
                    .hasSize(2)
                    .noneMatch(cluster.pvs(namespace)::contains);
            if (cluster.replicas(namespace, "shop") == 0) {
                scaledByGitOps.remove("shop");
            } else if (!scaledByGitOps.contains("shop")) {
                assertThat(cluster.rows(namespace, "db"))
                        .as("the database of a client that the recovery has started")
                        .startsWith("backed-up");
            }
            for (String name : List.of("files", "db")) {
                if (exists(name) && cluster.replicas(namespace, name) == 0 && !isStoppedByRecovery(name)) {
                    scale(name, 1);
                }
                if (!rowsOf(name).isEmpty()) {
                    if (cluster.replicas(namespace, name) == 0) {
                        scale(name, 1);
                    }
                    assertThat(cluster.rows(namespace, name)).as(name).containsAll(rowsOf(name));
                }
            }
        }

        private boolean isStoppedByRecovery(String name) {
            return managers(cluster.api
                            .get(Deployment.class, namespace, name)
                            .orElseThrow()
                            .getMetadata()
                            .getManagedFields())
                    .contains("davit-recovery");
        }

        private void assertTruthful(Output output) {
            assertThat(output.lastLine())
                    .startsWith(
                            output.exitCode() == 0
                                    ? "The recovery is complete. Next"
                                    : "The recovery is incomplete. Next");
            if (output.exitCode() == 0) {
                assertComplete();
            }
        }

        private void assertComplete() {
            for (String name : accepted.keySet()) {
                assertThat(cluster.rows(namespace, name))
                        .as(name)
                        .startsWith("backed-up")
                        .doesNotContain("rebuilt", "newer");
            }
            assertThat(cluster.replicas(namespace, "shop")).isOne();
            assertThat(cluster.replicas(namespace + "-far", "billing")).isOne();
            assertThat(cluster.replicas(namespace + "-far", "gallery")).isEqualTo(rehearsal ? 0 : 1);
            if (hasStaticVolume) {
                assertThat(cluster.rows(namespace, "archive")).containsExactly("backed-up");
            }
        }

        private void assertToolsWork() {
            assertThat(cluster.client
                            .secrets()
                            .inNamespace(namespace)
                            .withLabel("status", "deployed")
                            .list()
                            .getItems())
                    .singleElement()
                    .matches(secret -> secret.getMetadata().getName().endsWith(rebuilt ? "v1" : "v2"));
            assertThat(managers(cluster.api
                            .get(ConfigMap.class, namespace, "settings")
                            .orElseThrow()
                            .getMetadata()
                            .getManagedFields()))
                    .containsExactly("helm");
            for (String name : List.of("files", "db", "shop")) {
                Deployment live =
                        cluster.api.get(Deployment.class, namespace, name).orElseThrow();
                assertThat(managers(live.getMetadata().getManagedFields()))
                        .as(name)
                        .doesNotContain("davit-recovery", "davit-restore");
            }
        }

        private static List<String> managers(List<ManagedFieldsEntry> entries) {
            return entries.stream().map(ManagedFieldsEntry::getManager).toList();
        }
    }
}
