package io.davit.etcd.change;

import io.davit.etcd.member.EtcdException;
import io.davit.etcd.member.MemberClient;
import io.davit.etcd.member.MemberClient.ClusterRevision;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes {@linkplain RevisionSample samples} of a cluster's revision. It has its own thread and connections, so that
 * neither a hung location nor a lagging watch distorts them.
 */
final class RevisionSampler implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(RevisionSampler.class);

    private static final Duration INTERVAL = Duration.ofMillis(100);

    /** Short enough for the next member to respond within the {@linkplain Timeline#RESOLUTION resolution}. */
    private static final Duration TIMEOUT = Duration.ofMillis(700);

    /** The number of consecutive failures after which the connections are replaced, which ends gRPC's backoff. */
    private static final int FAILURES_UNTIL_RECONNECT = 20;

    /** Enough for a busy cluster whose location is unavailable for an hour. The oldest samples are dropped. */
    private static final int MAX_UNSAVED_SAMPLES = 40_000;

    private final Supplier<List<MemberClient>> connector;
    private final long clusterId;
    private final InstantSource clock;
    private final CountDownLatch closed = new CountDownLatch(1);
    private final Deque<RevisionSample> unsaved = new ArrayDeque<>();
    private volatile long revision;

    /** @param revision one that the cluster has reached; a lower one belongs to another history */
    RevisionSampler(Supplier<List<MemberClient>> connector, long clusterId, long revision, InstantSource clock) {
        this.connector = connector;
        this.clusterId = clusterId;
        this.revision = revision;
        this.clock = clock;
    }

    void start() {
        Thread.ofVirtual().name("etcd-revision-sampler").start(() -> {
            try {
                while (closed.getCount() > 0) {
                    sampleUntilAllMembersFail();
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
    }

    private void sampleUntilAllMembersFail() throws InterruptedException {
        List<MemberClient> members = connector.get();
        try {
            int current = 0;
            int failures = 0;
            do {
                if (sample(members.get(current))) {
                    failures = 0;
                } else {
                    failures++;
                    current = (current + 1) % members.size();
                }
            } while (!closed.await(INTERVAL.toMillis(), TimeUnit.MILLISECONDS) && failures < FAILURES_UNTIL_RECONNECT);
        } finally {
            members.forEach(MemberClient::close);
        }
    }

    private boolean sample(MemberClient member) {
        try {
            Instant sent = clock.instant();
            ClusterRevision response = member.readRevision(TIMEOUT);
            if (response.clusterId() != clusterId || response.revision() < revision) {
                return false;
            }
            add(new RevisionSample(response.revision(), clock.instant(), sent));
            return true;
        } catch (EtcdException e) {
            LOG.debug("Cannot sample the revision of etcd", e);
            return false;
        }
    }

    private synchronized void add(RevisionSample sample) {
        revision = sample.revision();
        boolean unchanged = !unsaved.isEmpty() && unsaved.getLast().revision() == sample.revision();
        unsaved.addLast(unchanged ? unsaved.removeLast().and(sample) : sample);
        if (unsaved.size() > MAX_UNSAVED_SAMPLES) {
            unsaved.removeFirst();
        }
    }

    /** Returns the highest revision that the cluster is known to have reached. */
    long revision() {
        return revision;
    }

    /** Stores the samples that were taken since the last successful call. */
    void saveTo(SampleLog log) {
        List<RevisionSample> samples = unsavedSamples();
        if (!samples.isEmpty()) {
            log.add(samples);
            markSaved(samples.getLast());
        }
    }

    private synchronized List<RevisionSample> unsavedSamples() {
        return List.copyOf(unsaved);
    }

    /** The last sample stays if it has been extended meanwhile. */
    private synchronized void markSaved(RevisionSample last) {
        unsaved.removeIf(sample -> sample.revision() < last.revision() || sample.equals(last));
    }

    @Override
    public void close() {
        closed.countDown();
    }
}
