package io.davit.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.await.Await;
import io.davit.backup.capture.CaptureContext;
import io.davit.backup.capture.CaptureResult;
import io.davit.crds.backup.Backup;
import io.davit.crds.backup.BackupRun;
import io.davit.crds.backup.Failure;
import io.davit.crds.backup.Restore;
import io.davit.locations.location.DefaultLocation;
import io.davit.operator.client.ClusterClient;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.runtime.api.ClientVariant;
import io.davit.operator.runtime.api.KubernetesJson;
import io.davit.operator.runtime.cluster.ControllerTokens;
import io.davit.operator.runtime.cluster.OperatorBeans;
import io.davit.operator.runtime.cluster.OperatorCluster;
import io.davit.operator.runtime.cluster.Settings;
import io.davit.operator.runtime.metrics.Telemetry;
import io.davit.operator.runtime.schedule.OperatorClock;
import io.davit.repository.Repository;
import io.davit.repository.blobstore.BlobStore;
import io.davit.repository.blobstore.FileBlobStore;
import io.davit.repository.crypto.KeyEncryptionKey;
import io.davit.repository.index.Entry;
import io.davit.repository.run.Run;
import io.davit.repository.run.RunReader;
import io.davit.repository.run.RunWriter;
import io.davit.repository.run.Verification;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.http.BasicBuilder;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.Interceptor;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.node.JsonNodeFactory;

/** Ends the operator again and again, at any request to the cluster or to the repository, and looks for what that has spoilt. */
@Tag("e2e")
class CrashTest {

    private static final int CRASH_COUNT = Integer.getInteger("davit.backup.crashes", 10);
    private static final int ENTRY_COUNT = 12;
    private static final Duration QUARTER_HOUR = Duration.ofMinutes(15);

    @TempDir
    private static Path folder;

    private static TestServer server;

    @BeforeAll
    static void start() {
        server = new TestServer();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    /** After so many requests nothing gets through any more, as if the process had gone. */
    private static final class CrashPoint {
        private final AtomicInteger remainingRequests;

        CrashPoint(int requests) {
            this.remainingRequests = new AtomicInteger(requests);
        }

        void countRequest() {
            if (remainingRequests.getAndDecrement() <= 0) {
                throw new IllegalStateException("this operator has ended");
            }
        }

        boolean hasCrashed() {
            return remainingRequests.get() <= 0;
        }
    }

    private record CrashingBlobStore(BlobStore delegate, CrashPoint crashPoint) implements BlobStore {
        @Override
        public boolean create(String name, byte[] content) {
            crashPoint.countRequest();
            boolean created = delegate.create(name, content);
            crashPoint.countRequest(); // the answer may be lost, too
            return created;
        }

        @Override
        public byte[] readAllBytes(String name) {
            crashPoint.countRequest();
            return delegate.readAllBytes(name);
        }

        @Override
        public byte[] read(String name, long from, int length) {
            crashPoint.countRequest();
            return delegate.read(name, from, length);
        }

        @Override
        public List<BlobInfo> list(String prefix) {
            crashPoint.countRequest();
            return delegate.list(prefix);
        }

        @Override
        public void delete(String name) {
            crashPoint.countRequest();
            delegate.delete(name);
        }

        @Override
        public String toString() {
            return delegate.toString();
        }
    }

    private record CrashingInterceptor(CrashPoint crashPoint) implements Interceptor {
        @Override
        public void before(BasicBuilder builder, HttpRequest request, RequestTags tags) {
            crashPoint.countRequest();
        }
    }

    /** Copies made-up objects. A test of a copy finds whether all of them are there. */
    private static class FakeBackupEngine implements BackupEngine {
        @Override
        public CaptureResult capture(Backup backup, RunWriter run, CaptureContext context) {
            for (int i = 0; i < ENTRY_COUNT; i++) {
                run.add("objects/" + i, entryContent(i));
                context.progressListener().accept("copies " + i);
            }
            return new CaptureResult(Optional.of("1"), 0, ENTRY_COUNT, JsonNodeFactory.instance.objectNode());
        }

        @Override
        public Verification verify(RunReader run) {
            boolean passed = isComplete(run);
            return new Verification(run.run().completed(), passed, ENTRY_COUNT, passed ? "all" : "not all");
        }

        static boolean isComplete(RunReader run) {
            List<Entry> entries = run.entries().toList();
            return entries.size() == ENTRY_COUNT
                    && entries.stream()
                            .allMatch(entry -> Arrays.equals(
                                    run.read(entry),
                                    entryContent(Integer.parseInt(entry.path().substring(8)))));
        }

        private static byte[] entryContent(int i) {
            return ("object " + i).repeat(50 + i).getBytes(StandardCharsets.UTF_8);
        }

        @Override
        public Restore.Status restore(Restore restore, RunReader run, Consumer<Restore.Status> progress) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void deleteLeftoverPods(String owner) {
            // it starts none
        }

        @Override
        public void runPendingHooks(Backup backup, String runUid) {
            // it runs none
        }
    }

    /** @param timeout with requests: those that a life ends in are never answered */
    private static OperatorCluster newOperator(CrashPoint crashPoint, OperatorClock clock, Duration timeout) {
        return newOperator(server, new FakeBackupEngine(), crashPoint, clock, timeout);
    }

    private static OperatorCluster newOperator(
            TestServer server,
            BackupEngine backupEngine,
            CrashPoint crashPoint,
            OperatorClock clock,
            Duration timeout) {
        KubernetesJson json = new KubernetesJson();
        KubernetesClient client =
                ClientVariant.derive(server.client("admin"), "crash", new CrashingInterceptor(crashPoint));
        BackupOperators operators = BackupOperators.of(
                client,
                ClusterClient.of(client, timeout),
                (_, _, _, _) -> {},
                backupEngine,
                new DefaultLocation(folder, folder.resolve("key")),
                directory -> new CrashingBlobStore(new FileBlobStore(directory), crashPoint),
                2,
                clock,
                new SimpleMeterRegistry());
        Settings settings = new Settings(
                Set.of(),
                10,
                timeout,
                timeout,
                Duration.ofSeconds(1),
                new Settings.Retry(Duration.ofMillis(20), Duration.ofMillis(100), 2),
                Optional.empty(),
                ControllerTokens.NONE);
        return new OperatorCluster(
                "crash",
                client,
                json,
                settings,
                clock,
                Telemetry.none(),
                new OperatorBeans(
                        operators.controllers().stream()
                                .collect(Collectors.toMap(each -> OperatorPlan.of(each.getClass()), each -> each)),
                        List.of(),
                        List.of()));
    }

    private static Collection<BackupRun> listBackupRuns() {
        return server.adminClient()
                .resources(BackupRun.class)
                .inNamespace("default")
                .list()
                .getItems();
    }

    @Test
    void runsStayConsistentAcrossOperatorCrashes() throws Exception {
        server.create(server.adminClient(), """
                apiVersion: davit.io/v1
                kind: Backup
                metadata: {name: often, namespace: default}
                spec: {source: default, schedule: '*/15 * * * *', retention: 5}
                """);
        OperatorClock clock = new OperatorClock(Clock.systemUTC());
        Random random = new Random(7);
        for (int i = 0; i < CRASH_COUNT; i++) {
            CrashPoint crashPoint = new CrashPoint(20 + random.nextInt(120));
            try (OperatorCluster operator = newOperator(crashPoint, clock, Duration.ofSeconds(2))) {
                clock.advance(QUARTER_HOUR);
                operator.start();
                for (int wait = 0; wait < 100 && !crashPoint.hasCrashed() && !operator.isIdle(); wait++) {
                    Thread.sleep(10);
                }
            } catch (RuntimeException endedWhileItStarted) {
                continue;
            }
            assertVerifiedRunsAreRestorable(clock);
        }
        assertVerifiedRunsAreRestorable(clock);
        try (OperatorCluster operator = newOperator(new CrashPoint(Integer.MAX_VALUE), clock, Duration.ofSeconds(30))) {
            operator.start();
            for (int i = 0; i < 6; i++) {
                clock.advance(QUARTER_HOUR);
                awaitIdle(operator);
            }
        }
        assertVerifiedRunsAreRestorable(clock);
        assertThat(listBackupRuns())
                .filteredOn(run -> !RunStatus.isVerified(run))
                .allSatisfy(run -> assertThat(run.getStatus().failure())
                        .extracting(Failure::reason)
                        .isEqualTo("OperatorRestarted"));
        assertThat(listBackupRuns())
                .filteredOn(RunStatus::isVerified)
                .extracting(run -> run.getSpec().scheduledTime())
                .hasSize(5)
                .doesNotHaveDuplicates();
        try (Repository repository = openRepository(clock)) {
            assertThat(repository.runs()).filteredOn(Run::isVerified).hasSize(5);
            repository.collectGarbage(Duration.ZERO);
            repository.collectGarbage(Duration.ZERO);
        }
        assertVerifiedRunsAreRestorable(clock);
    }

    @Test
    void failsARunThatRepeatedlyCrashesTheOperator() {
        List<String> cleaned = new CopyOnWriteArrayList<>();
        AtomicInteger started = new AtomicInteger();
        BackupEngine endless = new FakeBackupEngine() {
            @Override
            public CaptureResult capture(Backup backup, RunWriter run, CaptureContext context) {
                context.progressListener().accept("copies the volume data");
                started.incrementAndGet();
                while (!Thread.currentThread().isInterrupted()) {
                    LockSupport.park();
                }
                throw new IllegalStateException("this operator has ended");
            }

            @Override
            public void deleteLeftoverPods(String owner) {
                cleaned.add(owner);
            }
        };
        try (TestServer dedicatedServer = new TestServer()) {
            dedicatedServer.create(dedicatedServer.adminClient(), """
                    apiVersion: davit.io/v1
                    kind: Backup
                    metadata: {name: huge, namespace: default}
                    spec: {source: default}
                    ---
                    apiVersion: davit.io/v1
                    kind: BackupRun
                    metadata: {name: fatal, namespace: default}
                    spec: {backupRef: {name: huge}}
                    """);
            for (String expected : List.of(
                    "copy: in progress",
                    "this is attempt 2 of 3",
                    "this is attempt 3 of 3",
                    "failed: the operator stopped during the last of 3 attempts")) {
                CrashPoint crashPoint = new CrashPoint(Integer.MAX_VALUE);
                int attempts = started.get();
                try (OperatorCluster operator = newOperator(
                        dedicatedServer,
                        endless,
                        crashPoint,
                        new OperatorClock(Clock.systemUTC()),
                        Duration.ofSeconds(30))) {
                    operator.start();
                    dedicatedServer
                            .adminClient()
                            .genericKubernetesResources("davit.io/v1", "BackupRun")
                            .inNamespace("default")
                            .withName("fatal")
                            .waitUntilCondition(
                                    run -> {
                                        String status = String.valueOf(
                                                run.getAdditionalProperties().get("status"));
                                        return status.contains(expected) && status.contains("copies the volume data");
                                    },
                                    30,
                                    TimeUnit.SECONDS);
                    Await.atMost(Duration.ofSeconds(30)).until(() -> started.get() == Math.min(attempts + 1, 3));
                    crashPoint.remainingRequests.set(0);
                }
            }
        }
        assertThat(cleaned).hasSize(2).containsOnly("default/huge/fatal");
    }

    private static void awaitIdle(OperatorCluster operator) {
        Await.atMost(Duration.ofSeconds(30)).alias("the operator is idle").until(operator::isIdle);
    }

    private static Repository openRepository(Clock clock) throws IOException {
        return Repository.open(
                new FileBlobStore(folder.resolve("own")),
                KeyEncryptionKey.of(Files.readAllBytes(folder.resolve("key"))),
                clock);
    }

    /** Whoever reads that a run is verified can restore it. */
    private static void assertVerifiedRunsAreRestorable(Clock clock) throws IOException {
        if (!Files.exists(folder.resolve("key"))) {
            return;
        }
        Collection<BackupRun> verifiedRuns =
                listBackupRuns().stream().filter(RunStatus::isVerified).toList();
        try (Repository repository = openRepository(clock)) {
            Map<String, Run> storedRuns = repository.runs().stream()
                    .collect(Collectors.toMap(run -> run.id().name(), run -> run));
            for (BackupRun run : verifiedRuns) {
                assertThat(storedRuns).containsKey(run.getMetadata().getName());
                try (RunReader reader = repository.openRun(
                        Objects.requireNonNull(storedRuns.get(run.getMetadata().getName()))
                                .id())) {
                    assertThat(FakeBackupEngine.isComplete(reader)).isTrue();
                }
            }
        }
    }
}
