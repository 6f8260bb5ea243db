package io.davit.etcd.application;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.davit.await.Await;
import io.davit.crds.backup.BackupRun;
import io.davit.crds.etcd.EtcdMaintenance;
import io.davit.crds.etcd.EtcdRestore;
import io.davit.crds.etcd.EtcdSnapshot;
import io.davit.crds.etcd.EtcdSnapshotSchedule;
import io.davit.etcd.change.ChangeLog;
import io.davit.etcd.member.MemberClient;
import io.davit.etcd.repository.EtcdSnapshotRepository;
import io.davit.etcd.repository.RecoveryPointResolver;
import io.davit.etcd.repository.RecoveryTarget;
import io.davit.etcd.repository.SnapshotMetadata;
import io.davit.locations.retention.TakeoverLog;
import io.davit.operator.runtime.Operators;
import io.davit.pki.CertificateDirectory;
import io.davit.pki.HostNames;
import io.davit.pki.Keyring;
import io.davit.repository.Repository;
import io.davit.repository.blobstore.FileBlobStore;
import io.davit.repository.crypto.KeyEncryptionKey;
import io.davit.repository.error.RepositoryException;
import io.davit.repository.run.Origin;
import io.davit.repository.run.Run;
import io.davit.repository.run.RunId;
import io.davit.repository.run.Verification;
import io.davit.storage.etcd.EtcdServer;
import io.davit.storage.etcd.LocalEtcd;
import io.davit.storage.etcd.NeedsEtcd;
import io.davit.test.OperatorTest;
import io.davit.test.TestCluster;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.util.FileSystemUtils;

/** From an object to a proven copy. */
@OperatorTest
@NeedsEtcd
class EtcdSnapshotOperatorTest {

    @TempDir
    private static Path folder;

    private static EtcdServer etcd;

    @BeforeAll
    static void start() throws Exception {
        etcd = EtcdServer.start(folder);
    }

    @AfterAll
    static void stop() {
        etcd.close();
    }

    @DynamicPropertySource
    static void registerLocationProperties(DynamicPropertyRegistry properties) {
        properties.add("davit.etcd-snapshot.directory", () -> folder.resolve("backups"));
        properties.add("davit.etcd-snapshot.key-file", () -> folder.resolve("key"));
    }

    private static String snapshotYaml(String name, String url) {
        return """
                apiVersion: davit.io/v1
                kind: EtcdSnapshot
                metadata: {name: %s}
                spec: {etcd: {endpoints: ['%s']}}
                """.formatted(name, url);
    }

    private static Repository openRepository() throws IOException {
        return Repository.openExisting(
                new FileBlobStore(folder.resolve("backups/own")),
                KeyEncryptionKey.of(Files.readAllBytes(folder.resolve("key"))),
                InstantSource.system());
    }

    @Test
    void takesAndVerifiesASnapshot(TestCluster cluster) throws Exception {
        etcd.runEtcdctl("put", "ship", "sound");
        EtcdSnapshot taken = cluster.awaitReady(cluster.apply(snapshotYaml("now", etcd.url())));
        assertThat(taken.getStatus().progress()).isEqualTo("verified");
        assertThat(taken.getStatus().revision()).isGreaterThan(1);
        assertThat(taken.getStatus().verification())
                .extracting(BackupRun.Verification::message)
                .asString()
                .contains("hash matches etcd's at revision " + taken.getStatus().revision());
    }

    /** A store that has gone back in time has lost the EtcdSnapshot, and its schedule chooses the same name again. */
    @Test
    void aScheduledSnapshotSucceedsIfItsNameIsTakenInTheLocation(TestCluster cluster, KubernetesClient client)
            throws Exception {
        String yaml = snapshotYaml("hourly-1", etcd.url()).replace("spec: {", "spec: {scheduleRef: {name: hourly}, ");
        EtcdSnapshot lost = cluster.awaitReady(cluster.<EtcdSnapshot>apply(yaml));
        client.resource(lost).delete();
        cluster.awaitDeleted(lost);
        etcd.runEtcdctl("put", "written", "later");

        EtcdSnapshot again = cluster.awaitReady(cluster.<EtcdSnapshot>apply(yaml));

        assertThat(again.getStatus().revision()).isGreaterThan(lost.getStatus().revision());
        try (Repository repository = openRepository()) {
            assertThat(repository.runs(cluster.namespace() + "/etcd/hourly"))
                    .hasSize(2)
                    .allMatch(run -> run.isVerified());
        }
    }

    @Test
    void reportsConnectionErrors(TestCluster cluster) throws Exception {
        try (Socket silent = new Socket()) { // has the port, and does not listen
            silent.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            EtcdSnapshot unreachable = cluster.apply(snapshotYaml("away", "http://127.0.0.1:" + silent.getLocalPort()));
            assertThat(cluster.awaitReason(unreachable, "Unavailable").getMessage())
                    .contains("Connection refused");
        }
        EtcdSnapshot wrong = cluster.apply(snapshotYaml("wrong", "etcd.example.com"));
        assertThat(cluster.awaitReason(wrong, "InvalidEndpoint").getMessage())
                .startsWith("failed: 'etcd.example.com' is not a client URL such as");
        EtcdSnapshot bare = cluster.apply(snapshotYaml("bare", "https://127.0.0.1:1"));
        assertThat(cluster.awaitReason(bare, "NoCertificates").getMessage()).contains("ca.crt");
    }

    @Test
    void doesNotRerunFinishedOrCrashedTasksOnRestart(
            TestCluster cluster, KubernetesClient client, @Autowired Operators operators) {
        EtcdSnapshot finished = cluster.awaitReady(cluster.apply(snapshotYaml("finished", etcd.url())));
        cluster.awaitIdle();
        String version =
                cluster.get(EtcdSnapshot.class, "finished").getMetadata().getResourceVersion();
        operators.stop();
        EtcdSnapshot crashed = cluster.apply(snapshotYaml("crashed", etcd.url()));
        EtcdRestore crashedRestore = cluster.apply(restoreYaml("crashed"));
        EtcdRestore previous = cluster.apply(restoreYaml("of-an-earlier-release"));
        String running = """
                {"conditions": [{"type": "%s", "status": "Unknown", "reason": "Running",
                  "message": "[failed attempts: 2] ", "lastTransitionTime": "2026-01-01T00:00:00Z"}]}
                """;
        setStatus(client, crashed, running.formatted("TakeSucceeded"));
        setStatus(client, crashedRestore, running.formatted("RestoreSucceeded"));
        setStatus(client, previous, "{\"completionTime\": \"2026-01-01T00:00:00Z\"}");
        operators.start();

        cluster.awaitReason(crashed, "OperatorRestarted");
        cluster.awaitReason(crashedRestore, "OperatorRestarted");
        assertThat(List.of(
                        cluster.get(EtcdSnapshot.class, "crashed").getStatus(),
                        cluster.get(EtcdRestore.class, "crashed").getStatus()))
                .allSatisfy(status -> assertThat(status)
                        .extracting("failure.reason", "restarts")
                        .containsExactly("OperatorRestarted", 3));
        cluster.awaitReady(previous);
        cluster.awaitIdle();
        assertThat(cluster.awaitReady(finished).getMetadata().getResourceVersion())
                .isEqualTo(version);
    }

    private static String restoreYaml(String name) {
        return """
                apiVersion: davit.io/v1
                kind: EtcdRestore
                metadata: {name: %s}
                spec: {snapshot: missing, members: [{name: a, claimName: a, peerURLs: ['http://127.0.0.1:1']}]}
                """.formatted(name);
    }

    private static void setStatus(KubernetesClient client, HasMetadata resource, String status) {
        client.resource(resource)
                .subresource("status")
                .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"status\": " + status + "}");
    }

    @Test
    void recordsEachChangeAfterTheFirstSnapshot(TestCluster cluster) throws Exception {
        EtcdSnapshotSchedule schedule = cluster.apply("""
                apiVersion: davit.io/v1
                kind: EtcdSnapshotSchedule
                metadata: {name: main}
                spec: {schedule: '0 3 * * *', etcd: {endpoints: ['%s']}}
                """.formatted(etcd.url()));
        String namespace = schedule.getMetadata().getNamespace();
        EtcdSnapshotSchedule followed = cluster.awaitReady(schedule);
        assertThat(followed.getStatus().restorableRevision()).isPositive();
        assertThat(cluster.list(EtcdSnapshot.class))
                .filteredOn(each ->
                        new LocalObjectReference("main").equals(each.getSpec().scheduleRef()))
                .hasSize(1);

        etcd.runEtcdctl("put", "ship", "changed");
        try (Repository repository = openRepository()) {
            Run first = repository.runs(namespace + "/etcd/main").getFirst();
            long snapshot = SnapshotMetadata.of(first).revision();
            ChangeLog changeLog = EtcdSnapshotRepository.changeLog(repository, first);
            Await.atMost(Duration.ofMinutes(1))
                    .pollInterval(Duration.ofMillis(100))
                    .alias("a change is recorded")
                    .until(() -> changeLog.lastRevision().isPresent());
            assertThat(changeLog.changesAfter(snapshot, Long.MAX_VALUE).lastRevision())
                    .isEqualTo(snapshot + 1);

            cluster.advance(Duration.ofMinutes(1)); // past the periodic checks of a running recording
            etcd.runEtcdctl("put", "ship", "changed again");
            await().until(() -> changeLog.lastRevision().orElseThrow() == snapshot + 2);
        }
        cluster.delete(schedule);
    }

    private static EtcdSnapshotSchedule applySchedule(TestCluster cluster, String name, String url) {
        return cluster.apply("""
                apiVersion: davit.io/v1
                kind: EtcdSnapshotSchedule
                metadata: {name: %s}
                spec: {schedule: '0 3 1 1 *', etcd: {endpoints: ['%s']}}
                """.formatted(name, url));
    }

    private static Optional<Condition> findCondition(KubernetesClient client, HasMetadata resource, String type) {
        GenericKubernetesResource current = client.genericKubernetesResources("davit.io/v1", resource.getKind())
                .inNamespace(resource.getMetadata().getNamespace())
                .withName(resource.getMetadata().getName())
                .get();
        return current.<List<Object>>get("status", "conditions").stream()
                .map(each -> client.getKubernetesSerialization().convertValue(each, Condition.class))
                .filter(condition -> condition.getType().equals(type))
                .findFirst();
    }

    private static Condition awaitCondition(KubernetesClient client, HasMetadata resource, String type, String reason) {
        return Await.atMost(Duration.ofMinutes(1))
                .pollInterval(Duration.ofMillis(200))
                .until(
                        () -> findCondition(client, resource, type),
                        found -> found.map(Condition::getReason).equals(Optional.of(reason)))
                .orElseThrow();
    }

    @Test
    void recordsWithoutLeadingUntilTheScheduleIsDeleted(TestCluster cluster, @Autowired Operators operators)
            throws Exception {
        try (EtcdServer own = EtcdServer.start(Files.createDirectory(folder.resolve("unled")));
                MemberClient member = MemberClient.forEndpoint(own.url(), null)) {
            EtcdSnapshotSchedule schedule = cluster.awaitReady(applySchedule(cluster, "unled", own.url()));
            operators.stop();
            try (Repository repository = openRepository()) {
                ChangeLog changeLog = EtcdSnapshotRepository.changeLog(
                        repository,
                        repository.runs(cluster.namespace() + "/etcd/unled").getFirst());
                for (int i = 0; i < 4; i++) {
                    own.runEtcdctl("put", "ship", "unled");
                    long revision = member.status().revision();
                    Await.atMost(Duration.ofMinutes(1))
                            .until(() -> changeLog.lastRevision().equals(Optional.of(revision)));
                }

                cluster.delete(schedule);

                Await.atMost(Duration.ofMinutes(1))
                        .pollInterval(Duration.ofMillis(500))
                        .alias("the recording ends")
                        .until(() -> {
                            own.runEtcdctl("put", "ship", "unwanted");
                            return member.status().revision() > changeLog.highestRevision() + 15;
                        });
            } finally {
                operators.start();
            }
        }
    }

    @Test
    void reportsTheCurrentCauseOfEachOutage(TestCluster cluster, KubernetesClient client) {
        try (LocalEtcd own = LocalEtcd.start(folder.resolve("outages"))) {
            EtcdSnapshotSchedule schedule = cluster.awaitReady(
                    applySchedule(cluster, "outages", own.url().toString()));

            own.kill();
            assertThat(awaitCondition(client, schedule, "ChangesKept", "Unavailable")
                            .getStatus())
                    .isEqualTo("False");
            cluster.awaitReason(schedule, "Unavailable");
            own.start();
            awaitCondition(client, schedule, "ChangesKept", "Following");
            cluster.awaitReady(schedule);

            client.resource(schedule)
                    .patch(
                            PatchContext.of(PatchType.JSON_MERGE),
                            "{\"spec\": {\"etcd\": {\"secretRef\": {\"name\": \"lost\"}}}}");
            assertThat(awaitCondition(client, schedule, "ChangesKept", "Missing")
                            .getMessage())
                    .endsWith("/lost does not exist");
            cluster.delete(schedule);
        }
    }

    @Test
    void reportsForeignRunsWithTheNextSnapshotAndRecordsTheirTakeover(TestCluster cluster, KubernetesClient client)
            throws Exception {
        EtcdSnapshotSchedule schedule = cluster.awaitReady(applySchedule(cluster, "heir", etcd.url()));
        String series = cluster.namespace() + "/etcd/heir";
        try (Repository repository = openRepository();
                MemberClient member = MemberClient.forEndpoint(etcd.url(), null)) {
            String own = repository.runs(series).getFirst().cluster().orElseThrow();
            new EtcdSnapshotRepository(
                            repository.forCluster(_ -> new Origin("lost", 1)), folder, InstantSource.system())
                    .takeSnapshot(member, new RunId(series, "foreign"), "foreign", _ -> {});
            cluster.awaitReady(cluster.apply(
                    snapshotYaml("heir-next", etcd.url()).replace("spec: {", "spec: {scheduleRef: {name: heir}, ")));

            assertThat(awaitCondition(client, schedule, "ForeignRuns", "NotTakenOver")
                            .getMessage())
                    .endsWith("{by: %s, from: [lost]}".formatted(own));
            RecoveryTarget latest = new RecoveryTarget(null, null, null);
            assertThatThrownBy(() -> new RecoveryPointResolver(repository, series).find(latest, Instant.now()))
                    .hasMessageContaining("several clusters");

            client.resource(schedule)
                    .patch(
                            PatchContext.of(PatchType.JSON_MERGE),
                            "{\"spec\": {\"takeover\": {\"by\": \"%s\", \"from\": [\"lost\"]}}}".formatted(own));

            Await.atMost(Duration.ofMinutes(1))
                    .ignoreExceptionsInstanceOf(RepositoryException.class)
                    .until(() -> new RecoveryPointResolver(repository, series)
                            .find(latest, Instant.now())
                            .run()
                            .cluster()
                            .equals(Optional.of(own)));
            Await.atMost(Duration.ofMinutes(1))
                    .until(() -> findCondition(client, schedule, "ForeignRuns").isEmpty());
        }
        cluster.delete(schedule);
    }

    @Test
    void isStalledWhileAnotherClusterLetsItsSnapshotsExpire(TestCluster cluster) throws Exception {
        EtcdSnapshotSchedule schedule = cluster.awaitReady(applySchedule(cluster, "former", etcd.url()));
        String series = cluster.namespace() + "/etcd/former";
        try (Repository repository = openRepository()) {
            String id = repository.runs(series).getFirst().cluster().orElseThrow();

            new TakeoverLog(repository, series).declare("other", List.of(id));
            cluster.awaitReady(cluster.apply(snapshotYaml("former-next", etcd.url())
                    .replace("spec: {", "spec: {scheduleRef: {name: former}, ")));

            assertThat(cluster.awaitReason(schedule, "TakenOver").getMessage())
                    .contains("{by: %s, from: [other]}".formatted(id));
        }
        cluster.delete(schedule);
    }

    @Test
    void disownsItsSnapshotsOnceAnotherClusterHasUsedItsId(TestCluster cluster, KubernetesClient client)
            throws Exception {
        EtcdSnapshotSchedule schedule = cluster.awaitReady(applySchedule(cluster, "cloned", etcd.url()));
        String series = cluster.namespace() + "/etcd/cloned";
        cluster.await(
                EtcdSnapshotSchedule.class, "cloned", each -> each.getStatus().storage() != null);
        try (Repository repository = openRepository();
                MemberClient member = MemberClient.forEndpoint(etcd.url(), null)) {
            String id = repository.runs(series).getFirst().cluster().orElseThrow();
            new EtcdSnapshotRepository(repository.forCluster(_ -> new Origin(id, 1)), folder, InstantSource.system())
                    .takeSnapshot(member, new RunId(series, "clone"), "of-the-clone", _ -> {});
            cluster.awaitReady(cluster.apply(snapshotYaml("cloned-next", etcd.url())
                    .replace("spec: {", "spec: {scheduleRef: {name: cloned}, ")));

            assertThat(awaitCondition(client, schedule, "ForeignRuns", "NotTakenOver")
                            .getMessage())
                    .endsWith("from: [%s]}".formatted(id));
        }
        cluster.delete(schedule);
    }

    @Test
    void followsBackupLocationToANewDirectory(TestCluster cluster) {
        String location = """
                apiVersion: davit.io/v1
                kind: BackupLocation
                metadata: {name: moving}
                spec: {directory: {path: %s}}
                """;
        cluster.apply(location.formatted("before"));
        EtcdSnapshotSchedule schedule = cluster.awaitReady(cluster.apply("""
                apiVersion: davit.io/v1
                kind: EtcdSnapshotSchedule
                metadata: {name: moving}
                spec: {schedule: '0 3 * * *', locationRef: {name: moving}, etcd: {endpoints: ['%s']}}
                """.formatted(etcd.url())));

        cluster.advance(Duration.ofMinutes(1));
        cluster.apply(location.formatted("after"));

        Path journals = folder.resolve("backups/namespaces/" + cluster.namespace() + "/after/journals");
        await().atMost(Duration.ofMinutes(1))
                .pollInterval(Duration.ofMillis(500))
                .until(() -> {
                    etcd.runEtcdctl("put", "ship", "moved");
                    // One file is the record of the snapshot.
                    return Files.exists(journals)
                            && new FileBlobStore(journals).list("").size() > 1;
                });
        cluster.delete(schedule);
    }

    @Test
    void authenticatesWithCertificatesFromASecret(TestCluster cluster) throws Exception {
        Path certificates = folder.resolve("pki");
        var _ = Keyring.in(certificates, HostNames.ofThisMachine(), Clock.systemUTC());
        CertificateDirectory.open(certificates, Clock.systemUTC()).makeForEtcd(HostNames.ofThisMachine());
        try (EtcdServer secure =
                EtcdServer.startSecure(Files.createDirectory(folder.resolve("secure")), certificates)) {
            EtcdSnapshot waiting = cluster.apply("""
                    apiVersion: davit.io/v1
                    kind: EtcdSnapshot
                    metadata: {name: secure}
                    spec: {etcd: {endpoints: ['%s'], secretRef: {name: etcd-client}}}
                    """.formatted(secure.url()));
            cluster.awaitReason(waiting, "Missing");
            cluster.apply(new SecretBuilder()
                    .withNewMetadata()
                    .withName("etcd-client")
                    .endMetadata()
                    .addToData("ca.crt", base64(certificates.resolve("etcd/ca.crt")))
                    .addToData("tls.crt", base64(certificates.resolve("apiserver-etcd-client.crt")))
                    .addToData("tls.key", base64(certificates.resolve("apiserver-etcd-client.key")))
                    .build());
            cluster.advance(Duration.ofSeconds(20)); // it retries, because it does not watch Secrets
            assertThat(cluster.awaitReady(waiting).getStatus().endpoint()).isEqualTo(secure.url());
        }
    }

    private static String base64(Path file) throws IOException {
        return Base64.getEncoder().encodeToString(Files.readAllBytes(file));
    }

    @Test
    void keepsTheLastVerifiedSnapshot(TestCluster cluster) throws Exception {
        List<EtcdSnapshot> taken = new ArrayList<>();
        for (String name : List.of("first", "second", "third")) {
            taken.add(cluster.awaitReady(cluster.apply("""
                    apiVersion: davit.io/v1
                    kind: EtcdSnapshot
                    metadata: {name: %s}
                    spec: {scheduleRef: {name: few}, etcd: {endpoints: ['%s']}}
                    """.formatted(name, etcd.url()))));
        }
        String series = cluster.namespace() + "/etcd/few";
        try (Repository repository = openRepository()) {
            repository.recordVerification(
                    new RunId(series, "third"), new Verification(Instant.now(), false, 0, "damaged since"));

            cluster.apply("""
                    apiVersion: davit.io/v1
                    kind: EtcdSnapshotSchedule
                    metadata: {name: few}
                    spec: {schedule: '0 3 * * *', suspend: true, keepChanges: false, retention: 1, etcd: {endpoints: ['%s']}}
                    """.formatted(etcd.url()));

            cluster.awaitDeleted(taken.getFirst());
            cluster.awaitIdle();
            assertThat(repository.runs(series))
                    .extracting(run -> run.id().name())
                    .as("the newest one is damaged")
                    .containsExactly("third", "second");
            assertThat(cluster.find(EtcdSnapshot.class, "second")).isPresent();
        }
    }

    @Test
    void warnsAboutAReplacedEtcdAndKeepsItsLastSnapshot(
            TestCluster cluster, KubernetesClient client, @Autowired MeterRegistry metrics) throws Exception {
        List<EtcdSnapshot> taken = new ArrayList<>();
        try (EtcdServer replacement = EtcdServer.start(Files.createDirectory(folder.resolve("replacement")))) {
            for (EtcdServer source : List.of(etcd, etcd, replacement)) {
                taken.add(cluster.awaitReady(cluster.apply(snapshotYaml("replaced-" + taken.size(), source.url())
                        .replace("spec: {", "spec: {scheduleRef: {name: replaced}, "))));
            }
        }

        EtcdSnapshotSchedule schedule = cluster.apply("""
                apiVersion: davit.io/v1
                kind: EtcdSnapshotSchedule
                metadata: {name: replaced}
                spec: {schedule: '0 3 * * *', suspend: true, keepChanges: false, retention: 1, etcd: {endpoints: ['%s']}}
                """.formatted(etcd.url()));
        cluster.awaitDeleted(taken.getFirst());
        cluster.awaitIdle();

        assertThat(cluster.find(EtcdSnapshot.class, "replaced-1")).isPresent();
        assertThat(client.genericKubernetesResources("davit.io/v1", "EtcdSnapshotSchedule")
                        .inNamespace(cluster.namespace())
                        .withName("replaced")
                        .get()
                        .<Object>get("status", "conditions"))
                .asString()
                .contains("StoreChanged", "was replaced", "replaced-1");
        assertThat(metrics.get("davit.etcd.store.changed")
                        .tag("schedule", "replaced")
                        .gauge()
                        .value())
                .isOne();
        cluster.delete(schedule);
    }

    @Test
    void reportsMembersInMaintenanceStatus(TestCluster cluster) {
        EtcdMaintenance maintenance = cluster.awaitReady(cluster.apply("""
                apiVersion: davit.io/v1
                kind: EtcdMaintenance
                metadata: {name: main}
                spec: {etcd: {endpoints: ['%s']}}
                """.formatted(etcd.url())));
        assertThat(maintenance.getStatus().members()).singleElement().matches(EtcdMaintenance.Member::leader);
    }

    @Test
    void reportsAnEmptiedLocation(TestCluster cluster) throws IOException {
        cluster.apply("""
apiVersion: davit.io/v1
kind: BackupLocation
metadata: {name: bin}
spec: {directory: {path: bin}}
""");
        EtcdSnapshotSchedule schedule = cluster.apply("""
apiVersion: davit.io/v1
kind: EtcdSnapshotSchedule
metadata: {name: emptied}
spec: {schedule: '0 3 * * *', suspend: true, keepChanges: false, locationRef: {name: bin}, etcd: {endpoints: ['%s']}}
""".formatted(etcd.url()));
        cluster.awaitReady(cluster.apply(snapshotYaml("only", etcd.url())
                .replace("spec: {", "spec: {scheduleRef: {name: emptied}, locationRef: {name: bin}, ")));
        cluster.awaitIdle();
        assertThat(cluster.awaitReady(schedule).getStatus().lastVerifiedTime()).isNotNull();

        FileSystemUtils.deleteRecursively(folder.resolve("backups/namespaces/" + cluster.namespace() + "/bin"));
        cluster.advance(Duration.ofMinutes(61));

        assertThat(cluster.awaitReason(schedule, "RunsLost").getMessage()).contains("davit.io/acknowledge-loss");
        assertThat(cluster.get(EtcdSnapshotSchedule.class, "emptied")
                        .getStatus()
                        .lastVerifiedTime())
                .isNull();
        cluster.delete(schedule);
    }
}
