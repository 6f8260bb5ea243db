package io.davit.etcd.drill;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.await.Await;
import io.davit.etcd.change.Recording;
import io.davit.etcd.change.StateTime;
import io.davit.etcd.change.Timeline;
import io.davit.etcd.datadir.InitialCluster;
import io.davit.etcd.drill.Writer.State;
import io.davit.etcd.member.EtcdException;
import io.davit.etcd.member.MemberClient;
import io.davit.etcd.member.MemberConnector;
import io.davit.etcd.repository.EtcdSnapshotRepository;
import io.davit.etcd.repository.RecordedRevisions;
import io.davit.etcd.repository.RecoveryPoint;
import io.davit.etcd.repository.RecoveryPointResolver;
import io.davit.etcd.repository.RecoveryTarget;
import io.davit.etcd.repository.SnapshotMetadata;
import io.davit.port.FreePort;
import io.davit.port.TcpProxy;
import io.davit.repository.Repository;
import io.davit.repository.blobstore.BlobStore;
import io.davit.repository.blobstore.FileBlobStore;
import io.davit.repository.crypto.KeyEncryptionKey;
import io.davit.repository.run.Run;
import io.davit.repository.run.RunId;
import io.davit.storage.etcd.LocalEtcd;
import io.davit.storage.etcd.NeedsEtcd;
import io.davit.storage.restore.RestoredRevisions;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Writes to three etcd members through faults, and restores them three times to random moments of any timeline. {@code
 * -Ddavit.etcd.seed} chooses other faults and moments.
 */
@NeedsEtcd
class RepeatedRestoreTest {

    private static final long SEED = Long.getLong("davit.etcd.seed", 1);
    private static final String SERIES = "shop/etcd/main";
    private static final int MEMBERS = 3;
    private static final int MOMENTS_PER_RESTORE = 40;
    private static final Duration FAULT_DURATION = Duration.ofSeconds(4);
    private static final Pattern OFFERED_TIME = Pattern.compile("which can be restored is (\\S+Z)\\.");

    private enum Fault {
        PARTITIONED_MEMBER,
        FROZEN_MEMBER,
        HUNG_STORE,
        FAILING_STORE,
        STOPPED_OPERATOR,
        SECOND_OPERATOR
    }

    private record Period(Instant from, Instant until) {
        boolean contains(Instant time) {
            return !time.isBefore(from.minus(Timeline.RESOLUTION)) && !time.isAfter(until.plus(Timeline.RESOLUTION));
        }
    }

    private final Random random = new Random(SEED);
    private final KeyEncryptionKey key = KeyEncryptionKey.of(KeyEncryptionKey.generateKeyBytes());
    private final Gateway gateway = new Gateway();
    private final Writer writer = new Writer(gateway, SEED);
    private final Informer informer = new Informer(gateway);
    private final List<URI> peerUrls = IntStream.range(0, MEMBERS)
            .mapToObj(_ -> URI.create("http://127.0.0.1:" + FreePort.next()))
            .toList();
    private final List<TcpProxy> peerProxies =
            peerUrls.stream().map(url -> TcpProxy.start(url.getPort())).toList();
    private final List<Recording> recordings = new ArrayList<>();

    /** The periods in which the operator could not observe the cluster. An outage of the store is not one. */
    private final List<Period> blindPeriods = new ArrayList<>();

    @TempDir
    private Path folder;

    private List<LocalEtcd> members = List.of();
    private UnreliableBlobStore store;
    private Repository repository;

    @AfterEach
    void stop() throws InterruptedException {
        writer.stop();
        store.recover();
        stopRecordings();
        informer.close();
        gateway.close();
        members.forEach(LocalEtcd::close);
        peerProxies.forEach(TcpProxy::close);
        repository.close();
    }

    @Test
    @Timeout(900)
    void restoresEachMomentExactlyOrRejectsItForARealGap() throws Exception {
        store = new UnreliableBlobStore(new FileBlobStore(folder.resolve("copies")));
        repository = open(new FileBlobStore(folder.resolve("copies")));
        List<Fault> faults = new ArrayList<>(List.of(Fault.values()));
        Collections.shuffle(faults, random);
        Instant unobservedSince = Instant.now();
        startMembers(0);
        writer.resumeFrom(new State(1, Map.of(), unobservedSince, Instant.now()));
        informer.start();

        for (int timeline = 0; timeline < 3; timeline++) {
            Run snapshot = takeSnapshot("first-of-" + timeline);
            FutureTask<Boolean> writing = new FutureTask<>(() -> {
                writer.writeUntilStopped();
                return true;
            });
            Thread.startVirtualThread(writing);
            startRecording(snapshot);
            endBlindPeriod(unobservedSince);
            for (Fault fault : faults.subList(timeline * 2, timeline * 2 + 2)) {
                Thread.sleep(FAULT_DURATION);
                inject(fault, snapshot);
            }
            takeSnapshot("second-of-" + timeline);
            EtcdSnapshotRepository.changeLog(repository, snapshot).mergeSegments();
            Thread.sleep(FAULT_DURATION);
            writer.stop();
            assertThat(writing.get()).isTrue();
            awaitRecorded(snapshot);
            awaitInformer();

            unobservedSince = Instant.now();
            stopRecordings();
            members.forEach(LocalEtcd::kill);
            restore(resolveRandomMoments(unobservedSince), timeline + 1);
        }
        writer.write();
        awaitInformer();
    }

    private Repository open(BlobStore blobStore) {
        return Repository.open(blobStore, key, InstantSource.system());
    }

    private EtcdSnapshotRepository snapshots() {
        return new EtcdSnapshotRepository(repository, folder.resolve("scratch"), InstantSource.system());
    }

    private String initialCluster() {
        return IntStream.range(0, MEMBERS)
                .mapToObj(i -> "m" + i + "=" + peerProxies.get(i).url("http"))
                .collect(Collectors.joining(","));
    }

    private Path dataDirectory(int timeline, int member) {
        return folder.resolve("timeline-%d/m%d".formatted(timeline, member));
    }

    /** Starts the members concurrently, because each waits for the others. */
    private void startMembers(int timeline) {
        List<CompletableFuture<LocalEtcd>> starting = IntStream.range(0, MEMBERS)
                .mapToObj(i -> CompletableFuture.supplyAsync(
                        () -> LocalEtcd.start(
                                dataDirectory(timeline, i),
                                "--name=m" + i,
                                "--listen-peer-urls=" + peerUrls.get(i),
                                "--initial-advertise-peer-urls="
                                        + peerProxies.get(i).url("http"),
                                "--initial-cluster=" + initialCluster(),
                                "--pre-vote",
                                "--heartbeat-interval=100",
                                "--election-timeout=1000"),
                        Thread::startVirtualThread))
                .toList();
        members = starting.stream().map(CompletableFuture::join).toList();
        gateway.useEndpoints(endpoints());
    }

    private List<String> endpoints() {
        return members.stream().map(member -> member.url().toString()).toList();
    }

    private MemberConnector connector() {
        return new MemberConnector(endpoints(), null, null);
    }

    private Run takeSnapshot(String name) throws IOException {
        try (MemberClient member = connector().connectToHealthyMember(null)) {
            Run run = snapshots().takeSnapshot(member, new RunId(SERIES, name), name, _ -> {});
            repository.recordVerification(run.id(), snapshots().verify(run));
            return run;
        }
    }

    private Recording startRecording(Run snapshot) {
        Recording recording = Recording.start(
                EtcdSnapshotRepository.recordingBase(snapshot),
                new Recording.Access(open(store), connector()),
                InstantSource.system());
        recordings.add(recording);
        patiently().until(() -> recording.state() instanceof Recording.State.Following);
        return recording;
    }

    private void stopRecordings() throws InterruptedException {
        recordings.forEach(Recording::stop);
        for (Recording recording : recordings) {
            assertThat(recording.awaitEnd(Duration.ofMinutes(1))).isTrue();
        }
        recordings.clear();
    }

    private void inject(Fault fault, Run snapshot) throws InterruptedException {
        Instant start = Instant.now();
        // The recording starts with the first member.
        int member = random.nextInt(2);
        switch (fault) {
            case PARTITIONED_MEMBER -> {
                during(peerProxies.get(member)::blockTraffic, peerProxies.get(member)::resetAndUnblockTraffic);
                endBlindPeriod(start);
            }
            case FROZEN_MEMBER -> {
                during(members.get(member)::suspend, members.get(member)::resume);
                endBlindPeriod(start);
            }
            case HUNG_STORE -> during(store::hang, store::recover);
            case FAILING_STORE -> during(store::fail, store::recover);
            case STOPPED_OPERATOR -> {
                stopRecordings();
                Thread.sleep(FAULT_DURATION);
                startRecording(snapshot);
                endBlindPeriod(start);
            }
            case SECOND_OPERATOR -> {
                Recording former = recordings.getFirst();
                startRecording(snapshot);
                Thread.sleep(FAULT_DURATION);
                former.yieldToOthers(true);
                assertThat(former.awaitEnd(Duration.ofMinutes(2)))
                        .as("the former leader yields")
                        .isTrue();
            }
        }
    }

    private static void during(Runnable begin, Runnable end) throws InterruptedException {
        begin.run();
        try {
            Thread.sleep(FAULT_DURATION);
        } finally {
            end.run();
        }
    }

    /** Waits until every member serves linearizable reads again. */
    private void endBlindPeriod(Instant start) {
        for (MemberClient member : connector().createClients()) {
            try (member) {
                patiently()
                        .ignoreExceptionsInstanceOf(EtcdException.class)
                        .until(() -> member.readRevision(Duration.ofSeconds(1)).revision() > 0);
            }
        }
        blindPeriods.add(new Period(start, Instant.now()));
    }

    private void awaitRecorded(Run snapshot) {
        long written = writer.states().getLast().revision();
        patiently()
                .until(() -> new RecoveryPointResolver(repository, SERIES)
                                .restorableRange(snapshot)
                                .revision()
                        == written);
    }

    private void awaitInformer() {
        patiently()
                .untilAsserted(() -> assertThat(informer.cache())
                        .as("the informer, with seed %d", SEED)
                        .isEqualTo(writer.states().getLast().values()));
    }

    private static ConditionFactory patiently() {
        return Await.atMost(Duration.ofMinutes(1)).pollInterval(Duration.ofMillis(200));
    }

    /** Checks many moments, and returns the result for the last. */
    private RecoveryPoint resolveRandomMoments(Instant end) throws IOException {
        Instant start = SnapshotMetadata.timeOf(repository.runs(SERIES).getLast());
        List<RecoveryPoint> points = new ArrayList<>();
        int accepted = 0;
        for (int i = 0; i < MOMENTS_PER_RESTORE; i++) {
            Instant moment = start.plusMillis(
                    (long) (random.nextDouble() * Duration.between(start, end).toMillis()));
            try {
                points.add(resolveAndCheck(moment));
                accepted++;
            } catch (EtcdException e) {
                assertThat(wasBlind(moment) || moment.isAfter(end.minus(Timeline.RESOLUTION)))
                        .as("seed %d: %s; blind in %s", SEED, e.getMessage(), blindPeriods)
                        .isTrue();
                Matcher offer = OFFERED_TIME.matcher(String.valueOf(e.getMessage()));
                assertThat(offer.find()).as(e.getMessage()).isTrue();
                assertThat(Instant.parse(offer.group(1))).isBefore(moment);
                points.add(resolveAndCheck(Instant.parse(offer.group(1))));
            }
        }
        assertThat(accepted).as("accepted moments, with seed %d", SEED).isPositive();
        return points.getLast();
    }

    /** A slow write shows that the cluster or the machine has stalled, which also delays the samples. */
    private boolean wasBlind(Instant moment) {
        return blindPeriods.stream().anyMatch(period -> period.contains(moment))
                || writer.states().stream()
                        .filter(state ->
                                state.notAfter().isAfter(state.notBefore().plusMillis(400)))
                        .anyMatch(state -> new Period(state.notBefore(), state.notAfter()).contains(moment));
    }

    private RecoveryPoint resolveAndCheck(Instant moment) throws IOException {
        RecoveryPoint point = new RecoveryPointResolver(repository, SERIES)
                .find(new RecoveryTarget(null, null, moment), Instant.now());
        List<State> states = writer.states();
        long acknowledged = states.stream()
                .filter(state -> state.notAfter().isBefore(moment.minus(Timeline.RESOLUTION)))
                .mapToLong(State::revision)
                .max()
                .orElse(1);
        long requested = states.stream()
                .filter(state -> !state.notBefore().isAfter(moment))
                .mapToLong(State::revision)
                .max()
                .orElseThrow();
        assertThat(point.revision()).as("%s, with seed %d", moment, SEED).isBetween(acknowledged, requested);
        assertThat(point.time()).isEqualTo(new StateTime.Proven(moment));
        return point;
    }

    private void restore(RecoveryPoint point, int timeline) throws IOException {
        Instant start = Instant.now();
        long continued = RestoredRevisions.continueEtcdAfter(RecordedRevisions.highest(repository), 1, start);
        for (int member = 0; member < MEMBERS; member++) {
            snapshots()
                    .restore(
                            point.run(),
                            Optional.of(point.revision()),
                            InitialCluster.parse(initialCluster(), point.clusterToken("restored", continued)),
                            "m" + member,
                            continued - point.revision(),
                            dataDirectory(timeline, member));
        }
        startMembers(timeline);
        Gateway.Listing restored =
                patiently().ignoreExceptionsInstanceOf(IOException.class).until(gateway::list, _ -> true);
        assertThat(writer.states())
                .filteredOn(state -> state.revision() == point.revision())
                .singleElement()
                .extracting(State::values)
                .as("revision %d, with seed %d", point.revision(), SEED)
                .isEqualTo(restored.values());
        assertThat(restored.revision()).isGreaterThan(writer.states().getLast().revision());
        writer.resumeFrom(new State(restored.revision(), restored.values(), start, Instant.now()));
    }
}
