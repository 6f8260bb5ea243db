package io.davit.etcd.application;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.await.Await;
import io.davit.crds.etcd.EtcdMaintenance;
import io.davit.crds.etcd.EtcdRestore;
import io.davit.crds.etcd.EtcdSnapshot;
import io.davit.etcd.member.EtcdException;
import io.davit.etcd.member.MemberClient;
import io.davit.etcd.member.MemberInfo;
import io.davit.locations.command.ExecPods;
import io.davit.locations.command.HelperPod;
import io.davit.locations.command.HelperPodSpecs;
import io.davit.locations.command.RunningCommand;
import io.davit.storage.etcd.EtcdServer;
import io.davit.storage.etcd.LocalEtcd;
import io.davit.storage.etcd.NeedsEtcd;
import io.davit.test.OperatorTest;
import io.davit.test.TestCluster;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

/** Members in pods come back. Their etcd is real; their volumes are those of simulated pods. */
@OperatorTest
@NeedsEtcd
class EtcdRestoreTest {

    private static final List<String> DATA_DIRECTORY_FILES = List.of(
            "member/snap/db",
            "member/snap/0000000000000001-0000000000000001.snap",
            "member/wal/0000000000000000-0000000000000000.wal");

    @TempDir
    private static Path folder;

    @DynamicPropertySource
    static void registerLocationProperties(DynamicPropertyRegistry properties) {
        properties.add("davit.etcd-snapshot.directory", () -> folder.resolve("backups"));
        properties.add("davit.etcd-snapshot.key-file", () -> folder.resolve("key"));
        properties.add("davit.etcd-snapshot.scratch-directory", () -> folder.resolve("scratch"));
    }

    private static String restoreYaml(String name, String spec) {
        return """
                apiVersion: davit.io/v1
                kind: EtcdRestore
                metadata: {name: %s}
                spec: {%s}
                """.formatted(name, spec);
    }

    /** The chart grants no right to run commands in pods: an administrator binds one for a restore. */
    private static void allowExec(TestCluster cluster) {
        cluster.apply("""
                apiVersion: rbac.authorization.k8s.io/v1
                kind: RoleBinding
                metadata: {name: davit-edit}
                roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: edit}
                subjects: [{kind: ServiceAccount, namespace: default, name: %s}]
                """.formatted(cluster.namespace()));
    }

    @Test
    void restoresALostClusterIntoItsPvcs(TestCluster cluster, KubernetesClient client) throws Exception {
        try (EtcdServer lost = EtcdServer.start(Files.createDirectory(folder.resolve("lost")))) {
            lost.runEtcdctl("put", "ship", "sound");
            cluster.awaitReady(cluster.<EtcdSnapshot>apply("""
                    apiVersion: davit.io/v1
                    kind: EtcdSnapshot
                    metadata: {name: last}
                    spec: {etcd: {endpoints: ['%s']}}
                    """.formatted(lost.url())));
        }
        cluster.apply("""
                apiVersion: v1
                kind: PersistentVolumeClaim
                metadata: {name: data-etcd-0}
                spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
                """);
        allowExec(cluster);
        String members = "snapshot: last, members: [{name: etcd-0, peerURLs: ['http://127.0.0.1:2380'],"
                + " claimName: data-etcd-0, directory: default.etcd}]";

        EtcdRestore restored = cluster.awaitReady(cluster.apply(restoreYaml("again", members)));

        assertThat(restored.getStatus().members()).containsExactly("etcd-0");
        long continued = Objects.requireNonNull(restored.getStatus().continuedRevision());
        assertThat(restored.getStatus().restoredState()).matches("[-0-9]+T[:.0-9]+Z");
        Path restoredDirectory = folder.resolve("restored");
        downloadDataDirectory(client, cluster.namespace(), restoredDirectory.resolve("data"));
        try (EtcdServer etcd = EtcdServer.start(
                restoredDirectory, "--name=etcd-0", "--initial-cluster=etcd-0=http://127.0.0.1:2380")) {
            assertThat(etcd.runEtcdctl("get", "ship", "--print-value-only")).isEqualTo("sound\n");
            assertThatThrownBy(() -> etcd.runEtcdctl("get", "ship", "--rev=2")).hasMessageContaining("compacted");
            assertThat(etcd.runEtcdctl("get", "ship", "-w", "fields"))
                    .as("etcd continues at the revision in the status")
                    .contains("\"Revision\" : " + continued);
            cluster.awaitReady(cluster.<EtcdSnapshot>apply("""
                    apiVersion: davit.io/v1
                    kind: EtcdSnapshot
                    metadata: {name: restored}
                    spec: {etcd: {endpoints: ['%s']}}
                    """.formatted(etcd.url())));
        }

        EtcdRestore over = cluster.apply(restoreYaml("over", members));
        assertThat(cluster.awaitReason(over, "NotEmpty").getMessage()).contains("spec.overwrite");
        String forced = restoreYaml("forced", "overwrite: true, " + members);
        EtcdRestore first = cluster.awaitReady(cluster.apply(forced));
        assertThat(first.getStatus().continuedRevision()).isGreaterThanOrEqualTo(continued + 1_000_000_000);

        cluster.delete(first);
        cluster.awaitDeleted(first);
        assertThat(cluster.awaitReason(cluster.apply(forced), "AlreadyRestored").getMessage())
                .contains("completed at " + first.getStatus().completionTime(), "another name");
    }

    @Test
    void doesNotRetryAFailedRestoreWhenRecreated(TestCluster cluster) {
        String members = ", overwrite: true, members: [{name: a, peerURLs: ['http://a:2380'], claimName: a}]";
        List<String> messages = new ArrayList<>();
        for (String source :
                List.of("schedule: gone", "schedule: gone", "schedule: gone, toTime: '2020-01-01T01:00:00+01:00'")) {
            EtcdRestore restore = cluster.apply(restoreYaml("last-year", source + members));
            messages.add(cluster.awaitReason(restore, "NoSnapshot").getMessage());
            cluster.delete(restore);
            cluster.awaitDeleted(restore);
        }

        assertThat(messages.get(0)).doesNotContain("another name");
        assertThat(messages.get(1)).contains("with this name and spec failed at", "another name");
        assertThat(messages.get(2))
                .contains("at or before 2020-01-01T00:00:00Z")
                .doesNotContain("another name");
    }

    @Test
    void authenticatesWithPasswordFromSecret(TestCluster cluster) throws Exception {
        try (EtcdServer etcd = EtcdServer.start(Files.createDirectory(folder.resolve("guarded")), "--bcrypt-cost=4")) {
            etcd.runEtcdctl("user", "add", "root:sesame");
            etcd.runEtcdctl("auth", "enable");
            String secret =
                    "apiVersion: v1\nkind: Secret\nmetadata: {name: %s}\nstringData: {username: root, password: %s}";
            cluster.apply(secret.formatted("right", "\"sesame\\n\""));
            cluster.apply(secret.formatted("wrong", "guessed"));
            String object = """
                    apiVersion: davit.io/v1
                    kind: %1$s
                    metadata: {name: %2$s}
                    spec: {etcd: {endpoints: ['%3$s'], secretRef: {name: %2$s}}}
                    """;

            cluster.awaitReady(cluster.<EtcdSnapshot>apply(object.formatted("EtcdSnapshot", "right", etcd.url())));
            cluster.awaitReady(
                    cluster.<EtcdMaintenance>apply(object.formatted("EtcdMaintenance", "right", etcd.url())));
            EtcdSnapshot wrong = cluster.apply(object.formatted("EtcdSnapshot", "wrong", etcd.url()));
            assertThat(cluster.awaitReason(wrong, "Denied").getMessage())
                    .contains("check that user root has the right password");
        }
    }

    /** Copies the data directory out of its claim. */
    private static void downloadDataDirectory(KubernetesClient client, String namespace, Path into) throws IOException {
        try (HelperPod pod = new ExecPods(client)
                .start(
                        HelperPodSpecs.buildVolumePod(namespace, "busybox", "data-etcd-0", true, null),
                        Duration.ofSeconds(30))) {
            for (String file : DATA_DIRECTORY_FILES) {
                Path target = into.resolve(file);
                Files.createDirectories(target.getParent());
                List<String> command = List.of("cat", HelperPodSpecs.MOUNT_PATH + "/default.etcd/" + file);
                try (RunningCommand running = RunningCommand.start(client, pod.container(), command, false);
                        InputStream content = running.output()) {
                    Files.copy(content, target);
                }
            }
        }
    }

    @Test
    void replacesALostMemberWithoutDowntime(TestCluster cluster) throws Exception {
        List<LocalEtcd> members = LocalEtcd.startCluster(3, folder.resolve("three"));
        try (MemberClient first =
                        MemberClient.forEndpoint(members.getFirst().url().toString(), null);
                ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            List<MemberInfo> before = first.listMembers();
            MemberInfo lost = before.stream()
                    .filter(member -> member.name().equals("member-2"))
                    .findFirst()
                    .orElseThrow();
            MemberInfo other = addLearner(first, "http://127.0.0.1:" + silent.getLocalPort());
            assertThat(first.addLearner(List.of("http://localhost:" + silent.getLocalPort())))
                    .as("etcd takes a second learner")
                    .isFalse();
            members.getLast().kill();
            String spec = "etcd: {endpoints: ['%s', '%s']}, members: [{name: member-2, peerURLs: ['%s']}]"
                    .formatted(
                            members.get(0).url(),
                            members.get(1).url(),
                            lost.peerUrls().getFirst());

            EtcdRestore restore = cluster.apply(restoreYaml("third", spec));
            assertThat(cluster.awaitReason(restore, "OtherLearner").getMessage())
                    .contains("one learner at a time");
            assertThat(first.listMembers()).contains(lost);
            first.removeMember(other);
            assertThat(cluster.awaitReason(restore, "NotStarted").getMessage())
                    .contains("start member-2 with an empty data directory");
            assertThat(first.listMembers()).hasSize(3).noneMatch(member -> member.id() == lost.id());

            String peers = before.stream()
                    .map(member -> member.name() + "=" + member.peerUrls().getFirst())
                    .collect(Collectors.joining(","));
            String peerUrl = lost.peerUrls().getFirst();
            try (LocalEtcd replacement = LocalEtcd.start(
                    folder.resolve("three/anew"),
                    "--name=member-2",
                    "--listen-peer-urls=" + peerUrl,
                    "--initial-advertise-peer-urls=" + peerUrl,
                    "--initial-cluster=" + peers,
                    "--initial-cluster-state=existing",
                    "--heartbeat-interval=100",
                    "--election-timeout=1000")) {
                assertThat(cluster.awaitReady(restore).getStatus().progress())
                        .contains("has caught up and is a voting member");
                assertThat(first.listMembers()).hasSize(3).noneMatch(MemberInfo::learner);
                assertThat(replacement.url()).isNotNull();
            }
        } finally {
            members.forEach(LocalEtcd::close);
        }
    }

    /** As if another lost member was being replaced. Etcd refuses it until its members have known each other for some seconds. */
    private static MemberInfo addLearner(MemberClient member, String peer) {
        boolean added = Await.atMost(Duration.ofMinutes(1))
                .pollInterval(Duration.ofMillis(200))
                .ignoreExceptionsMatching(e -> e instanceof EtcdException
                        && String.valueOf(e.getMessage()).contains("unhealthy cluster"))
                .until(() -> member.addLearner(List.of(peer)), _ -> true);
        assertThat(added).isTrue();
        return member.listMembers().stream()
                .filter(MemberInfo::learner)
                .findFirst()
                .orElseThrow();
    }

    @Test
    void reportsMissingRestoreFields(TestCluster cluster) {
        assertThatThrownBy(() -> cluster.apply(restoreYaml("wrong", "members: [{name: a, peerURLs: [x]}]")))
                .hasMessageContaining("specify either schedule or snapshot");
        assertThatThrownBy(() ->
                        cluster.apply(restoreYaml("wrong", "schedule: main, members: [{name: a, peerURLs: [x]}]")))
                .hasMessageContaining("every member needs a claimName");
        EtcdRestore none = cluster.apply(restoreYaml(
                "none", "schedule: never, members: [{name: a, peerURLs: ['http://a:2380'], claimName: a}]"));
        assertThat(cluster.awaitReason(none, "NoSnapshot").getMessage()).contains("see davit etcd list");
    }
}
