package io.davit.backup.application;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.await.Await;
import io.davit.backup.RunFixtures;
import io.davit.crds.backup.Backup;
import io.davit.crds.backup.BackupLocation;
import io.davit.crds.backup.BackupRun;
import io.davit.crds.backup.Failure;
import io.davit.crds.backup.Restore;
import io.davit.locations.retention.TakeoverLog;
import io.davit.model.json.Json;
import io.davit.operator.client.StandardStatus;
import io.davit.operator.runtime.Operators;
import io.davit.operator.runtime.schedule.OperatorClock;
import io.davit.repository.Repository;
import io.davit.repository.blobstore.FakeGcsServer;
import io.davit.repository.blobstore.FileBlobStore;
import io.davit.repository.blobstore.LocalHttpsServer;
import io.davit.repository.crypto.KeyEncryptionKey;
import io.davit.repository.run.Run;
import io.davit.test.OperatorTest;
import io.davit.test.TestCluster;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.annotation.DirtiesContext.ClassMode;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.util.FileSystemUtils;
import tools.jackson.databind.node.ObjectNode;

/**
 * From the schedule to the copy, and back. On a cluster that is there, {@code advance} moves the operators' time alone, away from that of the cluster's objects:
 * so each test has operators of its own.
 */
@OperatorTest
@DirtiesContext(classMode = ClassMode.AFTER_EACH_TEST_METHOD)
class BackupOperatorTest {

    private static final Duration DAY = Duration.ofDays(1);

    @TempDir
    private static Path folder;

    @Autowired
    private OperatorClock clock;

    @DynamicPropertySource
    static void registerLocationProperties(DynamicPropertyRegistry properties) {
        properties.add("davit.backup.directory", () -> folder.resolve("backups"));
        properties.add("davit.backup.key-file", () -> folder.resolve("key"));
    }

    private static String backupYaml(String name, String extraFields) {
        return """
                apiVersion: davit.io/v1
                kind: Backup
                metadata: {name: %s}
                spec: {sources: [{resources: [configmaps, secrets]}], %s}
                """.formatted(name, extraFields);
    }

    /** Half an hour from now, so that nothing is due before the test moves the time. */
    private ZonedDateTime inHalfAnHour() {
        return clock.now().plus(Duration.ofMinutes(30)).atZone(ZoneOffset.UTC);
    }

    private static List<BackupRun> listRunsOf(TestCluster cluster, String backup) {
        return cluster.list(BackupRun.class).stream()
                .filter(run -> run.getSpec().backupRef().getName().equals(backup))
                .toList();
    }

    private static String configMapYaml(String name, String value) {
        return """
                apiVersion: v1
                kind: ConfigMap
                metadata: {name: %s}
                data: {value: '%s'}
                """.formatted(name, value);
    }

    /** The chart grants no right to write what is restored: an administrator binds one for a restore. */
    private static void allowRestores(TestCluster cluster) {
        cluster.apply("""
                apiVersion: rbac.authorization.k8s.io/v1
                kind: RoleBinding
                metadata: {name: davit-cluster-admin}
                roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
                subjects: [{kind: ServiceAccount, namespace: default, name: %s}]
                """.formatted(cluster.namespace()));
    }

    @Test
    void backsUpOnScheduleAppliesRetentionAndRestores(TestCluster cluster) {
        cluster.apply(configMapYaml("ship", "sound"));
        cluster.apply(backupYaml(
                "nightly",
                "schedule: '%d %d * * *', retention: 2"
                        .formatted(inHalfAnHour().getMinute(), inHalfAnHour().getHour())));
        cluster.awaitIdle();
        assertThat(listRunsOf(cluster, "nightly")).isEmpty();

        for (int day = 0; day < 3; day++) {
            cluster.advance(DAY);
            cluster.awaitIdle();
        }
        assertThat(listRunsOf(cluster, "nightly")).hasSize(2).allSatisfy(run -> {
            assertThat(run.getStatus().verification())
                    .extracting(BackupRun.Verification::passed)
                    .isEqualTo(true);
            assertThat(run.getStatus().objects()).isPositive();
            cluster.awaitReady(run);
        });
        Backup nightly =
                cluster.await(Backup.class, "nightly", each -> each.getStatus().runs() == 2);
        assertThat(nightly.getStatus().missedRuns()).isZero();
        assertThat(nightly.getStatus().lastVerifiedTime()).isNotNull();
        assertThat(nightly.getStatus().nextScheduleTime())
                .isAfter(nightly.getStatus().lastScheduleTime());

        cluster.apply(configMapYaml("ship", "sunk"));
        cluster.delete(cluster.get(Backup.class, "nightly"));
        allowRestores(cluster);
        String salvage = """
                apiVersion: davit.io/v1
                kind: Restore
                metadata: {name: salvage}
                spec: {backup: nightly, resources: [configmaps], conflictPolicy: Update}
                """;
        Restore restore = cluster.apply(salvage);
        assertThat(cluster.awaitReady(restore).getStatus().updated()).isEqualTo(1);
        assertThat(cluster.get(ConfigMap.class, "ship").getData()).isEqualTo(Map.of("value", "sound"));

        cluster.awaitIdle();
        cluster.awaitReady(restore);
        cluster.apply(configMapYaml("ship", "refitted"));
        cluster.delete(restore);
        cluster.awaitDeleted(restore);
        Restore recreated = cluster.apply(salvage);
        assertThat(cluster.awaitReason(recreated, "AlreadyRestored").getMessage())
                .contains("another name");
        assertThat(cluster.get(ConfigMap.class, "ship").getData()).isEqualTo(Map.of("value", "refitted"));
    }

    @Test
    void countsMissedRunsAndStartsTheLatest(TestCluster cluster) {
        cluster.apply(backupYaml(
                "hourly", "schedule: '%d * * * *'".formatted(inHalfAnHour().getMinute())));
        cluster.awaitIdle();
        cluster.advance(Duration.ofHours(5));
        Backup hourly =
                cluster.await(Backup.class, "hourly", each -> each.getStatus().runs() == 1);
        assertThat(hourly.getStatus().missedRuns()).isEqualTo(4);
        assertThat(listRunsOf(cluster, "hourly")).hasSize(1);
        cluster.delete(hourly);
    }

    @Test
    void countsRunsThatCannotBeCreatedAsMissed(TestCluster cluster, KubernetesClient client) {
        HasMetadata quota = cluster.apply("""
                apiVersion: v1
                kind: ResourceQuota
                metadata: {name: full}
                spec: {hard: {count/backupruns.davit.io: "0"}}
                """);
        Await.atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThatThrownBy(() -> client.resource(backupRunYaml("probe", "none"))
                                .inNamespace(cluster.namespace())
                                .dryRun()
                                .create())
                        .hasMessageContaining("exceeded quota"));
        Backup hourly = cluster.awaitReady(cluster.apply(backupYaml(
                "denied", "schedule: '%d * * * *'".formatted(inHalfAnHour().getMinute()))));

        cluster.advance(Duration.ofHours(3));

        Backup denied =
                cluster.await(Backup.class, "denied", each -> each.getStatus().missedRuns() == 2);
        assertThat(condition(denied, "Ready")).hasValueSatisfying(ready -> {
            assertThat(ready.getStatus()).isEqualTo("False");
            assertThat(ready.getMessage()).contains("exceeded quota");
        });

        cluster.delete(quota);
        cluster.awaitIdle();
        cluster.advance(Duration.ofMinutes(20));
        assertThat(cluster.await(
                                Backup.class, "denied", each -> each.getStatus().runs() == 1)
                        .getStatus()
                        .missedRuns())
                .isEqualTo(2);
        cluster.delete(hourly);
    }

    private static Optional<Condition> condition(Backup backup, String type) {
        return StandardStatus.of(backup).conditions().stream()
                .filter(each -> each.getType().equals(type))
                .findFirst();
    }

    @Test
    void stopsExpiringRunsOnceAnotherClusterHasUsedItsId(TestCluster cluster, KubernetesClient client)
            throws IOException {
        Backup backup = cluster.apply(backupYaml("shared", "retention: 1"));
        String series = cluster.namespace() + "/shared";
        cluster.delete(cluster.awaitReady(cluster.apply(backupRunYaml("monday", "shared"))));
        try (Repository repository = Repository.openExisting(
                new FileBlobStore(folder.resolve("backups/own")),
                KeyEncryptionKey.of(Files.readAllBytes(folder.resolve("key"))),
                clock::now)) {
            Supplier<List<String>> stored = () ->
                    repository.runs(series).stream().map(run -> run.id().name()).toList();
            // Neither a deleted BackupRun nor a Backup without its status makes a run foreign.
            cluster.delete(backup);
            cluster.awaitDeleted(backup);
            backup = cluster.apply(backupYaml("shared", "retention: 1"));
            cluster.awaitReady(cluster.apply(backupRunYaml("tuesday", "shared")));
            cluster.awaitIdle();
            assertThat(stored.get()).containsExactly("tuesday");

            String id = repository.runs(series).getFirst().cluster().orElseThrow();
            ObjectNode metadata = Json.object();
            metadata.putObject("run").put("uid", "of-the-clone");
            RunFixtures.writeVerifiedRun(repository, id, series, "clone", metadata);
            cluster.awaitReady(cluster.apply(backupRunYaml("wednesday", "shared")));

            Run latest = repository.runs(series).getFirst();
            String newId = latest.cluster().orElseThrow();
            assertThat(latest.abandonedClusterId()).contains(id);
            Backup reported = cluster.await(
                    Backup.class,
                    "shared",
                    each -> condition(each, "ForeignRuns").isPresent());
            assertThat(condition(reported, "ForeignRuns").orElseThrow().getMessage())
                    .endsWith("{by: %s, from: [%s]}".formatted(newId, id));
            assertThat(stored.get()).containsExactly("wednesday", "clone", "tuesday");

            client.resource(backup)
                    .patch(
                            PatchContext.of(PatchType.JSON_MERGE),
                            "{\"spec\": {\"takeover\": {\"by\": \"%s\", \"from\": [\"%s\"]}}}".formatted(newId, id));
            Await.atMost(Duration.ofMinutes(1)).until(stored::get, List.of("wednesday")::equals);
            assertThat(new TakeoverLog(repository, series).successorsOf(id).ids())
                    .containsExactly(newId);
        }
    }

    @Test
    void isStalledWhileAnotherClusterLetsItsRunsExpire(TestCluster cluster) throws IOException {
        Backup backup = cluster.apply(backupYaml("cloned", "retention: 5"));
        String series = cluster.namespace() + "/cloned";
        cluster.awaitReady(cluster.apply(backupRunYaml("monday", "cloned")));
        try (Repository repository = Repository.openExisting(
                new FileBlobStore(folder.resolve("backups/own")),
                KeyEncryptionKey.of(Files.readAllBytes(folder.resolve("key"))),
                clock::now)) {
            String id = repository.runs(series).getFirst().cluster().orElseThrow();
            RunFixtures.writeVerifiedRun(repository, "other", series, "theirs");
            cluster.awaitReady(cluster.apply(backupRunYaml("tuesday", "cloned")));
            cluster.await(
                    Backup.class,
                    "cloned",
                    each -> condition(each, "ForeignRuns").isPresent());
            cluster.awaitIdle();
            cluster.awaitReady(backup);
            TakeoverLog log = new TakeoverLog(repository, series);

            log.declare("other", List.of(id));
            cluster.advance(Duration.ofMinutes(1));

            assertThat(cluster.awaitReason(backup, "TakenOver").getMessage())
                    .contains("{by: %s, from: [other]}".formatted(id));

            log.declare("other", List.of());
            cluster.advance(Duration.ofMinutes(1));

            cluster.awaitReady(backup);
        }
    }

    @Test
    void runsOnDemandAndReportsFailures(TestCluster cluster) {
        cluster.apply(backupYaml("manual", "locationRef: {name: box}"));
        BackupRun early = cluster.apply(backupRunYaml("by-hand", "manual"));
        assertThat(cluster.awaitReason(early, "Missing").getMessage()).contains("BackupLocation");

        BackupLocation box = cluster.apply("""
                apiVersion: davit.io/v1
                kind: BackupLocation
                metadata: {name: box}
                spec: {directory: {path: box}}
                """);
        cluster.awaitReady(box);
        assertThat(cluster.get(Secret.class, "davit-backup-key").getData()).containsOnlyKeys("key");
        cluster.advance(Duration.ofMinutes(10));
        cluster.awaitReady(early);

        BackupLocation out = cluster.apply("""
                apiVersion: davit.io/v1
                kind: BackupLocation
                metadata: {name: out}
                spec: {directory: {path: ../../own}}
                """);
        assertThat(cluster.awaitReason(out, "InvalidPath").getMessage()).contains("without '..'");
    }

    @Test
    void aNewBucketWaitsForAKeyThatOutlivesTheCluster(TestCluster cluster, KubernetesClient client) throws Exception {
        try (FakeGcsServer gcs = new FakeGcsServer()) {
            cluster.apply("""
                    apiVersion: v1
                    kind: Secret
                    metadata: {name: login}
                    stringData: {serviceAccountKey: %s}
                    """.formatted(Json.quote(Json.text(gcs.serviceAccountKey()))));
            Function<String, BackupLocation> bucket =
                    name -> cluster.apply("""
                    apiVersion: davit.io/v1
                    kind: BackupLocation
                    metadata: {name: %1$s}
                    spec: {gcs: {bucket: backups, prefix: %1$s, secretRef: {name: login}, endpoint: '%2$s', caBundle: %3$s}}
                    """.formatted(name, gcs.endpoint(), Json.quote(LocalHttpsServer.CA_BUNDLE)));

            BackupLocation first = bucket.apply("first");
            assertThat(cluster.awaitReason(first, "KeyRequired").getMessage())
                    .contains("kubectl create secret generic davit-backup-key -n " + cluster.namespace());
            assertThat(cluster.find(Secret.class, "davit-backup-key")).isEmpty();

            // A directory gets a generated key, which the bucket must not use until the user has saved it.
            cluster.awaitReady(cluster.apply("""
                    apiVersion: davit.io/v1
                    kind: BackupLocation
                    metadata: {name: local}
                    spec: {directory: {path: local}}
                    """));
            BackupLocation second = bucket.apply("second");
            assertThat(cluster.awaitReason(second, "KeyRequired").getMessage())
                    .endsWith(
                            "kubectl annotate secret davit-backup-key -n %s davit.io/unsaved-key- davit.io/key-saved=true"
                                    .formatted(cluster.namespace()));

            // Not every release has marked the keys that it generated.
            client.resource(cluster.get(Secret.class, "davit-backup-key"))
                    .patch(
                            PatchContext.of(PatchType.JSON_MERGE),
                            "{\"metadata\": {\"annotations\": {\"davit.io/unsaved-key\": null}}}");
            BackupLocation third = bucket.apply("third");
            cluster.awaitReason(third, "KeyRequired");
            client.resource(third)
                    .patch(
                            PatchContext.of(PatchType.JSON_MERGE),
                            "{\"spec\": {\"encryption\": {\"secretRef\": {\"name\": \"davit-backup-key\"}}}}");
            cluster.awaitIdle();
            cluster.awaitReason(cluster.get(BackupLocation.class, "third"), "KeyRequired");

            client.resource(cluster.get(Secret.class, "davit-backup-key"))
                    .patch(
                            PatchContext.of(PatchType.JSON_MERGE),
                            "{\"metadata\": {\"annotations\": {\"davit.io/key-saved\": \"true\"}}}");
            cluster.awaitIdle();
            cluster.advance(Duration.ofMinutes(1));
            cluster.awaitReady(first);
            cluster.awaitReady(second);
        }
    }

    private static String backupRunYaml(String name, String backup) {
        return """
                apiVersion: davit.io/v1
                kind: BackupRun
                metadata: {name: %s}
                spec: {backupRef: {name: %s}}
                """.formatted(name, backup);
    }

    /** The second copy shares the objects of the first. */
    @Test
    void reverifiesEarlierRunsWhenVerificationFindsCorruption(TestCluster cluster) throws IOException {
        BackupLocation cellar = cluster.apply("""
                apiVersion: davit.io/v1
                kind: BackupLocation
                metadata: {name: cellar}
                spec: {directory: {path: cellar}}
                """);
        cluster.apply(configMapYaml("wine", "red"));
        cluster.apply(backupYaml("shared", "locationRef: {name: cellar}"));
        BackupRun first = cluster.awaitReady(cluster.apply(backupRunYaml("first", "shared")));
        Path packs = folder.resolve("backups/namespaces")
                .resolve(first.getMetadata().getNamespace())
                .resolve("cellar/packs");
        try (Stream<Path> files = Files.list(packs)) {
            for (Path pack : files.toList()) {
                byte[] content = Files.readAllBytes(pack);
                content[20] ^= 1;
                Files.write(pack, content);
            }
        }
        BackupRun second = cluster.apply(backupRunYaml("second", "shared"));
        assertThat(cluster.awaitReason(second, "Different").getMessage()).contains("is damaged");
        assertThat(cluster.awaitReason(first, "Different").getMessage()).contains("is damaged");
        cluster.awaitReady(cluster.apply(backupRunYaml("third", "shared")));
        cluster.delete(cellar);
    }

    @Test
    void storesListItemsAsWrittenAndDefaultsThemInCode(TestCluster cluster, KubernetesClient client) {
        Backup backup = new Workload(cluster, client)
                .createBackup(
                        "plain",
                        "sources: [{volumes: {}}, {volume: {claimName: a}}], hooks: {pre: [{name: a, podSelector: {}, command: [sync]}]}");

        Object stored = client.genericKubernetesResources("davit.io/v1", "Backup")
                .inNamespace(cluster.namespace())
                .withName("plain")
                .get()
                .get("spec");
        assertThat(stored)
                .asString()
                .contains("[{volumes={}}, {volume={claimName=a}}]")
                .doesNotContain("timeoutSeconds", "onError");
        assertThat(backup.getSpec())
                .asString()
                .contains("timeoutSeconds=30, onError=Fail", "image=docker.io/library/busybox:1.37");
    }

    @Test
    void rejectsAnInvalidSchedule(TestCluster cluster) {
        assertThatThrownBy(() -> cluster.apply(backupYaml("none", "gfs: {}"))).hasMessageContaining("must be positive");
        Backup noon = cluster.apply(backupYaml("noon", "schedule: at noon"));
        assertThat(cluster.awaitReason(noon, "InvalidSchedule").getMessage()).contains("'at noon'");
        Backup moon = cluster.apply(backupYaml("moon", "schedule: '@daily', timeZone: Moon/Tranquility"));
        assertThat(cluster.awaitReason(moon, "InvalidTimeZone").getMessage()).contains("Moon/Tranquility");
    }

    @Test
    void readsRunAfterKeyRotationAndInvalidatesItOnPackLoss(TestCluster cluster) throws IOException {
        String location = """
                apiVersion: davit.io/v1
                kind: BackupLocation
                metadata: {name: vault}
                spec: {directory: {path: vault}, %s}
                """;
        cluster.awaitReady(cluster.apply(location.formatted("")));
        cluster.apply(backupYaml("locked", "locationRef: {name: vault}"));
        BackupRun run = cluster.awaitReady(cluster.apply(backupRunYaml("before", "locked")));
        cluster.apply("""
                apiVersion: v1
                kind: Secret
                metadata: {name: next}
                stringData: {key: %s}
                """.formatted("k".repeat(32)));

        cluster.awaitReady(cluster.apply(location.formatted(
                "encryption: {secretRef: {name: next}, previousSecretRef: {name: davit-backup-key}}")));

        cluster.awaitReason(
                cluster.apply(location.formatted("encryption: {secretRef: {name: davit-backup-key}}")), "WrongKey");
        BackupLocation vault =
                cluster.awaitReady(cluster.apply(location.formatted("encryption: {secretRef: {name: next}}")));
        assertThat(vault.getStatus().runs()).isOne();

        FileSystemUtils.deleteRecursively(folder.resolve("backups/namespaces")
                .resolve(cluster.namespace())
                .resolve("vault/packs"));
        cluster.advance(Duration.ofHours(2));

        assertThat(cluster.awaitReason(run, "Different").getMessage()).contains("is missing");
    }

    @Test
    void failsHungRunOnCancelOrDeadlineWithoutBlockingOthers(TestCluster cluster, KubernetesClient client) {
        Workload shop = new Workload(cluster, client);
        shop.grantRole("edit");
        shop.createPvcAndStartPod("db", "", "accessModes: [ReadWriteOnce]");
        String hangs =
                "activeDeadlineSeconds: 600, sources: [{command: {name: db, podSelector: {matchLabels: {app: shop}}, dump: [sleep, '86400']}}]";
        BackupRun canceled = shop.backUp("canceled", hangs);
        BackupRun late = shop.backUp("late", hangs);
        for (String name : List.of("canceled", "late")) {
            cluster.await(
                    BackupRun.class,
                    name,
                    run -> run.getStatus() != null
                            && "running command db".equals(run.getStatus().progress()));
        }
        BackupRun other = shop.backUp("other", "sources: [{resources: [serviceaccounts]}]");

        clock.advance(Duration.ofMinutes(1));
        assertThat(shop.awaitFinished(other).progress()).isEqualTo("verified");

        client.resource(canceled)
                .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        "{\"metadata\": {\"annotations\": {\"davit.io/cancel\": \"true\"}}}");
        assertThat(shop.awaitFinished(canceled).failure())
                .extracting(Failure::reason)
                .isEqualTo("Cancelled");

        clock.advance(Duration.ofMinutes(10));
        assertThat(shop.awaitFinished(late).failure())
                .extracting(Failure::reason)
                .isEqualTo("DeadlineExceeded");
    }

    @ParameterizedTest(name = "repeatable: {0}")
    @ValueSource(booleans = {false, true})
    @Tag("slow")
    void loadsAnInterruptedDumpAgainOnlyIfItIsRepeatable(
            boolean repeatable, TestCluster cluster, KubernetesClient client, @Autowired Operators operators) {
        Workload shop = new Workload(cluster, client);
        shop.grantRole("edit");
        shop.createPvcAndStartPod("db", "", "accessModes: [ReadWriteOnce]");
        shop.awaitFinished(shop.backUp("dump", """
                sources: [{command: {name: db, podSelector: {matchLabels: {app: shop}}, dump: [echo, row], repeatable: %s,
                  restore: [sh, -c, 'cat >>/data/rows; test -e /data/fast || sleep 600']}}]""".formatted(repeatable)));
        shop.exec("db", "touch /data/rows");
        cluster.apply("""
                apiVersion: davit.io/v1
                kind: Restore
                metadata: {name: interrupted}
                spec: {backup: dump, conflictPolicies: {commands: Update}}
                """);
        Await.atMost(Duration.ofMinutes(1))
                .until(() -> shop.exec("db", "cat /data/rows").equals("row"));

        operators.stop();
        shop.exec("db", "touch /data/fast");
        operators.start();

        Restore.Status status = cluster.await(
                        Restore.class,
                        "interrupted",
                        each -> each.getStatus().completionTime() != null
                                || each.getStatus().failure() != null)
                .getStatus();
        assertThat(shop.exec("db", "cat /data/rows")).isEqualTo(repeatable ? "row\nrow" : "row");
        assertThat(status.changes())
                .filteredOn(change -> change.object().startsWith("commands/"))
                .singleElement()
                .extracting(Restore.Change::action)
                .isEqualTo(repeatable ? "Restored" : "Failed");
    }

    @Test
    void failsHungRestoreAtActiveDeadline(TestCluster cluster, KubernetesClient client) {
        Workload shop = new Workload(cluster, client);
        shop.grantRole("edit");
        shop.createPvcAndStartPod("db", "", "accessModes: [ReadWriteOnce]");
        shop.awaitFinished(
                shop.backUp(
                        "dump",
                        "sources: [{command: {name: db, podSelector: {matchLabels: {app: shop}}, dump: [echo, rows], restore: [sleep, '86400']}}]"));
        cluster.apply("""
                apiVersion: davit.io/v1
                kind: Restore
                metadata: {name: late}
                spec: {backup: dump, activeDeadlineSeconds: 600, conflictPolicies: {commands: Update}}
                """);
        cluster.await(
                Restore.class,
                "late",
                restore -> restore.getStatus() != null
                        && String.valueOf(restore.getStatus().progress()).startsWith("restoring commands/"));

        clock.advance(Duration.ofMinutes(11));

        Restore ended = cluster.await(
                Restore.class, "late", restore -> restore.getStatus().failure() != null);
        assertThat(ended.getStatus().failure()).extracting(Failure::reason).isEqualTo("DeadlineExceeded");
    }

    @Test
    @Tag("slow")
    void stallsForAFailedRunAndForAnEmptiedLocationUntilItIsAcknowledged(TestCluster cluster, KubernetesClient client)
            throws IOException {
        Workload shop = new Workload(cluster, client);
        cluster.awaitReady(cluster.apply("""
apiVersion: davit.io/v1
kind: BackupLocation
metadata: {name: bin}
spec: {directory: {path: bin}}
"""));
        shop.backUp("watched", "source: misspelled, locationRef: {name: bin}");
        assertThat(cluster.awaitReason(cluster.get(Backup.class, "watched"), "RunFailed")
                        .getMessage())
                .contains("misspelled");

        Backup backup = cluster.awaitReady(cluster.apply(backupYaml("watched", "locationRef: {name: bin}")));
        BackupRun run = cluster.awaitReady(cluster.apply(backupRunYaml("good", "watched")));
        cluster.awaitIdle();
        FileSystemUtils.deleteRecursively(folder.resolve("backups/namespaces/" + cluster.namespace() + "/bin"));
        cluster.advance(Duration.ofMinutes(61));

        assertThat(cluster.awaitReason(run, "Different").getMessage()).contains("not in the Backup's location");
        cluster.await(Backup.class, "watched", each -> each.getStatus().lastVerifiedTime() == null);
        cluster.awaitReady(cluster.apply(backupRunYaml("later", "watched")));
        cluster.awaitIdle();
        String time =
                cluster.awaitReason(backup, "RunsLost").getMessage().replaceFirst(".*acknowledge-loss=(\\S+).*", "$1");
        client.resource(backup)
                .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        "{\"metadata\": {\"annotations\": {\"davit.io/acknowledge-loss\": \"%s\"}}}".formatted(time));
        assertThat(StandardStatus.of(cluster.awaitReady(backup)).conditions())
                .noneMatch(each -> each.getType().equals("DataLost"));

        cluster.delete(cluster.get(Secret.class, "davit-backup-key"));
        cluster.advance(Duration.ofMinutes(61));
        assertThat(cluster.awaitReason(backup, "Missing").getMessage()).contains("already has backups");
        cluster.awaitIdle();
        cluster.advance(Duration.ofMinutes(20));
        cluster.await(
                BackupLocation.class,
                "bin",
                each -> StandardStatus.of(each).conditions().stream()
                        .anyMatch(condition -> condition.getType().equals("Stalled")));
        assertThat(cluster.find(Secret.class, "davit-backup-key")).isEmpty();
    }
}
