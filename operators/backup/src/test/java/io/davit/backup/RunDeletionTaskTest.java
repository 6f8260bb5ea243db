package io.davit.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.await.Await;
import io.davit.backup.catalog.StoredRunSynchronizer;
import io.davit.crds.Manifests;
import io.davit.crds.backup.BackupRun;
import io.davit.crds.backup.BackupRunDeletion;
import io.davit.crds.backup.Restore;
import io.davit.locations.BackupException;
import io.davit.locations.KeyedLock;
import io.davit.locations.location.ClusterIdentity;
import io.davit.locations.location.DefaultLocation;
import io.davit.locations.location.LocationResolver;
import io.davit.model.json.Json;
import io.davit.operator.client.ClusterClient;
import io.davit.repository.Repository;
import io.davit.repository.blobstore.BlobStore;
import io.davit.repository.blobstore.FileBlobStore;
import io.davit.repository.crypto.KeyEncryptionKey;
import io.davit.repository.error.RepositoryException;
import io.davit.repository.run.Run;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.node.ObjectNode;

class RunDeletionTaskTest {

    private static final String SERIES = "default/nightly";
    private static final String SNAPSHOT_CONTENTS_PATH = "/apis/snapshot.storage.k8s.io/v1/volumesnapshotcontents";

    private static TestServer server;
    private static ClusterClient api;
    private static String clusterId;

    /** The number of steps, two for each deleted file, after which the location fails. */
    private final AtomicInteger stepsUntilFailure = new AtomicInteger(Integer.MAX_VALUE);

    @TempDir
    private Path folder;

    private Repository repository;
    private RunDeletionTask task;

    @BeforeAll
    static void start() {
        server = new TestServer("alice");
        api = ClusterClient.of(server.adminClient());
        server.create(server.adminClient(), Manifests.ofAccess(BackupOperators.class));
        server.create(server.adminClient(), """
                apiVersion: apiextensions.k8s.io/v1
                kind: CustomResourceDefinition
                metadata:
                  name: volumesnapshotcontents.snapshot.storage.k8s.io
                  annotations: {api-approved.kubernetes.io: 'unapproved, a test'}
                spec:
                  group: snapshot.storage.k8s.io
                  scope: Cluster
                  names: {plural: volumesnapshotcontents, kind: VolumeSnapshotContent}
                  versions:
                  - name: v1
                    served: true
                    storage: true
                    schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
                ---
                apiVersion: rbac.authorization.k8s.io/v1
                kind: Role
                metadata: {name: deleter, namespace: default}
                rules: [{apiGroups: [davit.io], resources: [backuprundeletions], verbs: [create]}]
                ---
                apiVersion: rbac.authorization.k8s.io/v1
                kind: RoleBinding
                metadata: {name: deleter, namespace: default}
                roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: deleter}
                subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: alice}]
                """);
        Await.atMost(Duration.ofSeconds(30))
                .ignoreExceptions()
                .until(() -> api.readBytes(SNAPSHOT_CONTENTS_PATH).length > 0);
        clusterId = new ClusterIdentity(api, "default").identify(List.of()).cluster();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @BeforeEach
    void openRepository() throws IOException {
        InstantSource clock = InstantSource.system();
        byte[] key = KeyEncryptionKey.generateKeyBytes();
        DefaultLocation defaultLocation = new DefaultLocation(folder, Files.write(folder.resolve("key"), key));
        repository = Repository.open(new FileBlobStore(folder.resolve("own")), KeyEncryptionKey.of(key), clock);
        LocationResolver locations = new LocationResolver(
                api, (_, _, _, _) -> {}, defaultLocation, "default", this::interruptibleBlobStore, clock);
        task = new RunDeletionTask(
                api,
                locations,
                new KeyedLock(),
                new StoredRunSynchronizer(api, locations),
                new LocationGarbageCollector(api, "default", "test", clock),
                clock);
    }

    @AfterEach
    void close() {
        repository.close();
    }

    private BlobStore interruptibleBlobStore(Path directory) {
        BlobStore files = new FileBlobStore(directory);
        return (BlobStore) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {BlobStore.class}, (_, method, arguments) -> {
                    countStepOrFail(method.getName());
                    try {
                        Object result = method.invoke(files, arguments);
                        countStepOrFail(method.getName());
                        return result;
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
    }

    private void countStepOrFail(String method) {
        if (method.equals("delete") && stepsUntilFailure.getAndDecrement() <= 0) {
            throw new RepositoryException(RepositoryException.Reason.Unavailable, "interrupted");
        }
    }

    private static BackupRunDeletion createDeletion(ClusterClient user, String spec) {
        return user.create(server.adminClient()
                .getKubernetesSerialization()
                .unmarshal("""
                apiVersion: davit.io/v1
                kind: BackupRunDeletion
                metadata: {generateName: delete-, namespace: default}
                spec: {%s}
                """.formatted(spec), BackupRunDeletion.class));
    }

    private static BackupRunDeletion createDeletion(String spec) {
        return createDeletion(api, "backup: nightly, " + spec);
    }

    /** Returns the reason of the failure, or {@code Deleted}. */
    private String deleteAndGetOutcome(BackupRunDeletion request) {
        try {
            task.delete(request, request::setStatus);
            return "Deleted";
        } catch (BackupException e) {
            return e.reason();
        }
    }

    private Run writeVerifiedRun(String name) {
        return RunFixtures.writeVerifiedRun(repository, clusterId, SERIES, name);
    }

    @Test
    void resumesInterruptedDeletionAndKeepsOlderRunRestorable() {
        Run older = writeVerifiedRun("older");
        for (int step = 0; step < 6; step++) {
            writeVerifiedRun("newest");
            BackupRunDeletion request = createDeletion("run: newest");

            stepsUntilFailure.set(step);
            assertThatThrownBy(() -> task.delete(request, request::setStatus)).hasMessage("interrupted");
            assertThat(repository.findNewestVerifiedRun(SERIES, _ -> {})).isPresent();
            assertThat(repository.findCorruption()).isEmpty();

            stepsUntilFailure.set(Integer.MAX_VALUE);
            assertThat(deleteAndGetOutcome(request)).isEqualTo("Deleted");
            assertThat(repository.findNewestVerifiedRun(SERIES, _ -> {})).contains(older);
            assertThat(repository.runs()).containsExactly(older);
        }
        assertThat(deleteAndGetOutcome(createDeletion("run: newest"))).isEqualTo("NotFound");
    }

    @Test
    void doesNotDeleteANewRunWithTheSameName() {
        BackupRunDeletion request = createDeletion("run: reused, allowLastVerified: true");
        request.setStatus(new BackupRunDeletion.Status(Instant.EPOCH, null, null, null));
        Run reused = writeVerifiedRun("reused");

        assertThat(deleteAndGetOutcome(request)).isEqualTo("Deleted");
        assertThat(repository.runs()).containsExactly(reused);
    }

    @Test
    void concurrentDeletionsKeepTheLastCompleteRun() {
        ObjectNode partial = Json.object();
        partial.putObject(Run.MISSING_METADATA_KEY).put("widgets.example.com", "unavailable");
        RunFixtures.writeVerifiedRun(repository, clusterId, SERIES, "partial", partial);
        RunFixtures.writeVerifiedRun(repository, "west", SERIES, "foreign");
        List<BackupRunDeletion> requests = Stream.of("a", "b", "c")
                .map(name ->
                        createDeletion("run: " + writeVerifiedRun(name).id().name()))
                .toList();

        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            assertThat(requests.stream()
                            .map(request -> CompletableFuture.supplyAsync(() -> deleteAndGetOutcome(request), threads))
                            .toList())
                    .map(CompletableFuture::join)
                    .containsExactlyInAnyOrder("Deleted", "Deleted", "LastVerifiedRun");
        }
        assertThat(deleteAndGetOutcome(createDeletion("run: foreign, cluster: east")))
                .isEqualTo("ClusterMismatch");
        assertThat(repository.runs()).hasSize(3);
    }

    @Test
    void deletesRunAndSnapshotsOnceNoLongerInUse() {
        server.create(server.adminClient(), """
                apiVersion: davit.io/v1
                kind: BackupRun
                metadata: {name: busy, namespace: default}
                spec: {backupRef: {name: nightly}}
                ---
                apiVersion: davit.io/v1
                kind: Restore
                metadata: {name: reader, namespace: default}
                spec: {backup: nightly, run: busy}
                """);
        api.send(
                "POST",
                SNAPSHOT_CONTENTS_PATH,
                "application/json",
                Map.of(
                        "apiVersion", "snapshot.storage.k8s.io/v1",
                        "kind", "VolumeSnapshotContent",
                        "metadata", Map.of("name", "disk", "labels", Map.of("davit.io/backup-snapshot", "default"))));
        BackupRun backupRun = api.get(BackupRun.class, "default", "busy").orElseThrow();
        ObjectNode metadata = Json.object();
        metadata.putObject("run").put("uid", backupRun.getMetadata().getUid());
        metadata.putArray("snapshots").add("disk");
        Run busy = RunFixtures.writeVerifiedRun(repository, clusterId, SERIES, "busy", metadata);
        BackupRunDeletion request = createDeletion("run: busy, allowLastVerified: true");
        Map<String, Instant> completed = Map.of("completionTime", Instant.EPOCH);

        assertThatThrownBy(() -> task.delete(request, request::setStatus)).hasMessageContaining("still being verified");
        api.applyStatus(backupRun, completed, "test");
        assertThatThrownBy(() -> task.delete(request, request::setStatus))
                .hasMessageContaining("a Restore is still reading");
        assertThat(repository.runs()).containsExactly(busy);
        api.applyStatus(api.get(Restore.class, "default", "reader").orElseThrow(), completed, "test");

        assertThat(deleteAndGetOutcome(request)).isEqualTo("Deleted");
        assertThat(repository.runs()).isEmpty();
        assertThat(api.get(BackupRun.class, "default", "busy")).isEmpty();
        assertThatThrownBy(() -> api.readBytes(SNAPSHOT_CONTENTS_PATH + "/disk"))
                .hasMessageContaining("not found");
    }

    @Test
    void deletesACorruptRunOnlyIfClusterIsSetToUnknown() throws IOException {
        writeVerifiedRun("corrupt");
        try (Stream<Path> manifests = Files.list(folder.resolve("own/runs"))) {
            Files.write(manifests.findFirst().orElseThrow(), new byte[100]);
        }

        assertThat(deleteAndGetOutcome(createDeletion("run: corrupt"))).isEqualTo("Damaged");
        assertThat(task.delete(createDeletion("run: corrupt, cluster: unknown"), _ -> {})
                        .warnings())
                .singleElement()
                .asString()
                .contains("were not deleted");
        assertThat(repository.findCorruption()).isEmpty();
    }

    @Test
    void requiresThePermissionInTheNamespaceOfTheBackup() {
        try (KubernetesClient client = server.client("alice")) {
            ClusterClient alice = ClusterClient.of(client);
            Await.atMost(Duration.ofSeconds(30))
                    .untilAsserted(() -> assertThatThrownBy(() -> createDeletion(alice, "backup: shop/nightly, run: a"))
                            .hasMessageContaining("permission to create backuprundeletions in that namespace"));
            assertThatThrownBy(() -> createDeletion(alice, "backup: default/etcd/hourly, run: a"))
                    .hasMessageContaining("spec.backup");

            BackupRunDeletion own = createDeletion(alice, "backup: default/nightly, run: a");
            own.setSpec(new BackupRunDeletion.Spec("shop/nightly", "a", null, null, null));
            assertThatThrownBy(() -> api.update(own))
                    .isInstanceOf(KubernetesClientException.class)
                    .hasMessageContaining("spec is immutable");
        }
    }
}
