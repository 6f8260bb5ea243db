package io.davit.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.await.Await;
import io.davit.crds.etcd.EtcdRestore;
import io.davit.etcd.member.EtcdException;
import io.davit.etcd.member.MemberClient;
import io.davit.etcd.repository.EtcdSnapshotRepository;
import io.davit.etcd.repository.SnapshotSeries;
import io.davit.locations.command.DataMover;
import io.davit.locations.command.ExecPods;
import io.davit.locations.command.HelperPod;
import io.davit.locations.command.HelperPodSpecs;
import io.davit.locations.location.DefaultLocation;
import io.davit.locations.location.LocationResolver;
import io.davit.operator.Waiting;
import io.davit.operator.client.ClusterClient;
import io.davit.operator.runtime.schedule.OperatorClock;
import io.davit.repository.Repository;
import io.davit.repository.blobstore.FileBlobStore;
import io.davit.repository.run.RunId;
import io.davit.storage.etcd.EtcdServer;
import io.davit.storage.etcd.NeedsEtcd;
import io.davit.test.OperatorTest;
import io.davit.test.TestCluster;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Configuration;

/** The conditions under which a restore writes to a member's PVC. */
@Tag("slow")
@OperatorTest
class RestoredPvcTest {

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Application {}

    private static final String PVC_NAME = "data-etcd-0";
    private static final EtcdRestore.Member MEMBER =
            new EtcdRestore.Member("etcd-0", List.of("http://127.0.0.1:2380"), PVC_NAME, null);

    private static final EtcdRestore.Member OTHER_MEMBER =
            new EtcdRestore.Member("etcd-1", List.of("http://127.0.0.1:2380"), PVC_NAME, "other");

    @TempDir
    private Path folder;

    private static EtcdRestore newRestore(TestCluster cluster) {
        EtcdRestore restore = new EtcdRestore();
        restore.setMetadata(new ObjectMetaBuilder()
                .withNamespace(cluster.namespace())
                .withName("again")
                .withUid("again")
                .build());
        restore.setSpec(new EtcdRestore.Spec(null, "last", null, null, null, List.of(MEMBER), false, "busybox", null));
        return restore;
    }

    @BeforeEach
    void createPvc(TestCluster cluster) {
        cluster.apply("""
                apiVersion: v1
                kind: PersistentVolumeClaim
                metadata: {name: %s}
                spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
                """.formatted(PVC_NAME));
    }

    @Test
    void waitsWhileAnEtcdPodUsesThePvc(TestCluster cluster, KubernetesClient client) {
        Pod etcd = cluster.apply("""
                apiVersion: v1
                kind: Pod
                metadata: {name: etcd-0}
                spec:
                  containers: [{name: etcd, image: etcd}]
                  volumes: [{name: data, persistentVolumeClaim: {claimName: %s}}]
                """.formatted(PVC_NAME));
        cluster.awaitReady(etcd);
        Pod left = HelperPodSpecs.buildVolumePod(cluster.namespace(), "busybox", PVC_NAME, false, null);
        try (HelperPod ignored = new ExecPods(client).start(left, Duration.ofSeconds(30))) {
            assertThatThrownBy(() -> MemberVolume.open(client, DataMover.DEFAULT, newRestore(cluster), MEMBER))
                    .isInstanceOf(Waiting.class)
                    .hasMessageContaining("etcd-0 uses PVC " + PVC_NAME);
        } finally {
            cluster.delete(etcd);
            cluster.awaitDeleted(etcd);
        }
    }

    @Test
    void rejectsRestoringTheSamePvcTwice(TestCluster cluster, KubernetesClient client) throws Exception {
        EtcdRestore restore = newRestore(cluster);
        restore.getMetadata().setName("remembered");
        try (MemberVolume volume = MemberVolume.open(client, DataMover.DEFAULT, restore, OTHER_MEMBER)) {
            volume.rejectIfAlreadyRestored();
            volume.markRestored(7);
            assertThat(volume.isRestored(7)).isTrue();
            assertThat(volume.isRestored(8)).isFalse();
        }
        restore.getMetadata().setUid("created-again");
        try (MemberVolume volume = MemberVolume.open(client, DataMover.DEFAULT, restore, OTHER_MEMBER)) {
            assertThat(volume.isRestored(7)).isFalse();
            assertThatThrownBy(volume::rejectIfAlreadyRestored)
                    .isInstanceOf(EtcdException.class)
                    .hasMessageContaining("has already restored PVC " + PVC_NAME);
        }
    }

    @Test
    void keepsTheDataOfAPvcThatIsTooSmall(TestCluster cluster, KubernetesClient client) throws Exception {
        EtcdRestore.Member member = new EtcdRestore.Member("etcd-2", MEMBER.peerURLs(), PVC_NAME, "small");
        Path database = Files.writeString(
                Files.createDirectory(folder.resolve("member")).resolve("db"), "old");
        try (MemberVolume volume = MemberVolume.open(client, DataMover.DEFAULT, newRestore(cluster), member);
                RandomAccessFile sparse = new RandomAccessFile(database.toFile(), "rw")) {
            volume.write(folder);
            sparse.setLength(2L << 30);

            assertThatThrownBy(() -> volume.write(folder)).hasMessageContaining("MiB too small");
        }

        EtcdRestore other = newRestore(cluster);
        other.getMetadata().setUid("other");
        assertThatThrownBy(() -> MemberVolume.open(client, DataMover.DEFAULT, other, member))
                .hasMessageContaining("already contains etcd data");
    }

    @Test
    void recoversTheLostStatusOfARestore(TestCluster cluster, KubernetesClient client) throws Exception {
        OperatorClock clock = new OperatorClock(Clock.systemUTC());
        ClusterClient api = ClusterClient.of(client, Duration.ofSeconds(30));
        DefaultLocation defaultLocation = new DefaultLocation(folder.resolve("backups"), folder.resolve("key"));
        RestoreHistory history = new RestoreHistory(new LocationResolver(
                api, (_, _, _, _) -> {}, defaultLocation, cluster.namespace(), FileBlobStore::new, clock));
        EtcdRestore.Status completed = new EtcdRestore.Status(
                "restored", "last", 7L, List.of("etcd-0"), Instant.EPOCH, null, null, null, null);
        assertThat(history.findPreviousResult(newRestore(cluster), clock.instant()))
                .isEmpty();

        history.recordResult(newRestore(cluster), completed);

        assertThat(history.findPreviousResult(newRestore(cluster), clock.instant()))
                .contains(completed);
    }

    @Test
    @NeedsEtcd
    void doesNotMergeSegmentsDuringARestore(TestCluster cluster, KubernetesClient client) throws Exception {
        OperatorClock clock = new OperatorClock(Clock.systemUTC());
        ClusterClient api = ClusterClient.of(client, Duration.ofSeconds(30));
        DefaultLocation defaultLocation = new DefaultLocation(folder.resolve("backups"), folder.resolve("key"));
        LocationResolver locations = new LocationResolver(
                api, (_, _, _, _) -> {}, defaultLocation, cluster.namespace(), FileBlobStore::new, clock);
        Path scratch = folder.resolve("scratch");
        try (EtcdServer etcd = EtcdServer.start(Files.createDirectory(folder.resolve("lost")));
                MemberClient member = MemberClient.forEndpoint(etcd.url(), null);
                Repository repository = locations.open(cluster.namespace(), null)) {
            RunId id = new RunId(SnapshotSeries.ofManualSnapshot(cluster.namespace(), "last"), "last");
            new EtcdSnapshotRepository(repository, scratch, clock).takeSnapshot(member, id, "last", action -> {});
        }

        Semaphore permit = new Semaphore(0);
        QuorumRecovery quorumRecovery =
                new QuorumRecovery(client, DataMover.DEFAULT, locations, scratch, permit, clock);
        try (ExecutorService operator = Executors.newVirtualThreadPerTaskExecutor()) {
            Future<EtcdRestore.Status> restored =
                    operator.submit(() -> quorumRecovery.rebuildCluster(newRestore(cluster), doing -> {}));
            Await.atMost(Duration.ofMinutes(1))
                    .failFast("the restore did not wait for its turn", restored::isDone)
                    .until(permit::hasQueuedThreads);
            permit.release();
            assertThat(restored.get().members()).containsExactly("etcd-0");
            assertThat(permit.availablePermits()).isOne();
        }
    }
}
