package io.davit.operator.runtime.leaderelection;

import io.davit.operator.runtime.schedule.OperatorClock;
import io.davit.operator.runtime.schedule.Platform;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseSpec;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.NamespacedKubernetesClient;
import io.fabric8.kubernetes.client.RequestConfig;
import io.fabric8.kubernetes.client.RequestConfigBuilder;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lease-based leader election, which runs until it is closed.
 *
 * <p>Expiry is measured with a local monotonic clock from when a renewal was observed, so clock skew never produces two
 * leaders. A leader that was paused or partitioned steps down by itself, and leads again once it reacquires the Lease.
 *
 * <p>fabric8's leader election compares the Lease's timestamp with the local clock, and java-operator-sdk exits the JVM
 * when the Lease is lost. A Spring application must survive both clock skew and an outage of the API server.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/architecture/leases/">Leases</a>
 */
public final class LeaderElection implements Leadership {

    private static final Logger LOG = LoggerFactory.getLogger(LeaderElection.class);

    /** Conflicts are normal if several replicas renew one Lease. */
    private static final int MAX_CONFLICT_ATTEMPTS = 5;

    private final KubernetesClient client;
    private final String namespace;
    private final String name;
    private final Map<String, String> annotations;
    private final LeaseHolder holder;
    private final LeaseTimes leaseTimes;
    private final OperatorClock clock;
    private final Platform platform;
    private final Runnable onStartedLeading;
    private final Runnable onStoppedLeading;
    private final Thread electionThread;
    private final Thread watchdogThread;

    private @Nullable String observedRecord;
    private long observedAtNanos;
    private boolean heldSinceLastRenewal;
    private volatile int term;
    private volatile long renewedAtNanos;
    private volatile boolean leading;
    private volatile boolean closed;
    private @Nullable String lastFailureMessage;

    /**
     * @param identity distinct for each replica
     * @param onStartedLeading called when this replica begins to lead
     * @param onStoppedLeading called when it no longer does
     */
    public LeaderElection(
            KubernetesClient client,
            String namespace,
            String name,
            String identity,
            LeaseTimes leaseTimes,
            OperatorClock clock,
            Runnable onStartedLeading,
            Runnable onStoppedLeading) {
        this(client, namespace, name, Set.of(), () -> identity, leaseTimes, clock, onStartedLeading, onStoppedLeading);
    }

    /**
     * Creates an election in which this replica acts for the given holder.
     *
     * @param operatorNames recorded in the Lease, where an {@link OutOfClusterLeadership} finds them
     */
    public LeaderElection(
            KubernetesClient client,
            String namespace,
            String name,
            Set<String> operatorNames,
            LeaseHolder holder,
            LeaseTimes leaseTimes,
            OperatorClock clock,
            Runnable onStartedLeading,
            Runnable onStoppedLeading) {
        this.client = withShortTimeout(client, leaseTimes);
        this.namespace = namespace;
        this.name = name;
        this.annotations = operatorNames.isEmpty()
                ? Map.of()
                : Map.of(InstalledLeases.OPERATORS_ANNOTATION, String.join(",", new TreeSet<>(operatorNames)));
        this.holder = holder;
        this.leaseTimes = leaseTimes;
        this.clock = clock;
        this.platform = clock.platform();
        this.onStartedLeading = onStartedLeading;
        this.onStoppedLeading = onStoppedLeading;
        this.electionThread = platform.newThread(Platform.ThreadType.DAEMON, "leader-election", this::runElectionLoop);
        this.watchdogThread =
                platform.newThread(Platform.ThreadType.DAEMON, "leader-deadline", this::enforceRenewDeadline);
    }

    /** Shortens the request timeout, so that a hung renewal leaves time for another attempt. */
    private static KubernetesClient withShortTimeout(KubernetesClient client, LeaseTimes times) {
        RequestConfig config = new RequestConfigBuilder()
                .withRequestTimeout(
                        Math.toIntExact(times.renewDeadline().dividedBy(2).toMillis()))
                .withRequestRetryBackoffLimit(0)
                .build();
        return client.adapt(NamespacedKubernetesClient.class)
                .withRequestConfig(config)
                .call(configured -> configured);
    }

    @Override
    public void start() {
        electionThread.start();
        watchdogThread.start();
    }

    /** Returns whether this replica is currently the leader. */
    @Override
    public boolean isLeading() {
        return leading
                && platform.nanoTime() - renewedAtNanos
                        < leaseTimes.renewDeadline().toNanos();
    }

    /** An outage of the API server does not end a term, because the Lease shows that no other replica has led. */
    @Override
    public int term() {
        return term;
    }

    /** Stops the election and releases the Lease. */
    @Override
    public void close() {
        closed = true;
        watchdogThread.interrupt();
        electionThread.interrupt();
        try {
            platform.join(electionThread, leaseTimes.renewDeadline());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void runElectionLoop() {
        while (!closed) {
            tryAcquireOrRenew();
            sleep(leading ? leaseTimes.retryPeriod() : leaseTimes.retryPeriod().plusMillis(jitterMillis()));
        }
        if (leading) {
            // The interrupt that ended the loop must not end the last request.
            Thread.interrupted();
            release();
        }
    }

    /** Ends the leadership at the renew deadline: a request that hangs may outlast the Lease itself. */
    private void enforceRenewDeadline() {
        while (!closed) {
            stopIfExpired();
            Duration left = leaseTimes.renewDeadline().minusNanos(platform.nanoTime() - renewedAtNanos);
            sleep(leading ? left : leaseTimes.retryPeriod());
        }
    }

    private synchronized void stopIfExpired() {
        if (!isLeading()) {
            onLeadershipLost("the Lease could not be renewed in time");
        }
    }

    private synchronized void onRenewed(long at) {
        stopIfExpired(); // after a pause of this process, another replica may have led meanwhile
        renewedAtNanos = at;
        if (!leading) {
            leading = true;
            term += heldSinceLastRenewal ? 0 : 1;
            LOG.info("{}: acquired Lease {}/{}", holder.startedLeadingMessage(), namespace, name);
            onStartedLeading.run();
        }
        heldSinceLastRenewal = true;
        holder.onLeaseWritten();
    }

    /** Makes one attempt to acquire or renew the Lease. */
    public void tryAcquireOrRenew() {
        long startTime = platform.nanoTime();
        try {
            if (retryOnConflict(this::acquireOrRenew)) {
                lastFailureMessage = null;
                onRenewed(startTime);
                return;
            }
            onLeadershipLost("another replica holds the Lease");
        } catch (KubernetesClientException e) {
            if (!closed) {
                logFailure(e);
            }
            stopIfExpired();
        }
    }

    private static boolean retryOnConflict(BooleanSupplier update) {
        for (int attempt = 1; ; attempt++) {
            try {
                return update.getAsBoolean();
            } catch (KubernetesClientException e) {
                if (e.getCode() != 409 || attempt == MAX_CONFLICT_ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    private boolean acquireOrRenew() {
        Lease lease = client.leases().inNamespace(namespace).withName(name).get();
        // Read the clock after the response, because the process may have been paused since the request.
        long now = platform.nanoTime();
        heldSinceLastRenewal &= lease != null && holder.holds(lease);
        if (lease == null) {
            Lease first = buildNextLease(null);
            if (!holder.addReplicaState(first, false)) {
                return false;
            }
            client.resource(first).create();
            return true;
        }
        LeaseSpec spec = lease.getSpec();
        String current = spec == null ? null : spec.getHolderIdentity();
        String record = spec == null ? "" : current + " " + spec.getRenewTime() + " " + spec.getLeaseTransitions();
        if (!record.equals(observedRecord)) {
            observedRecord = record;
            observedAtNanos = now;
        }
        boolean isHolder = holder.holds(lease);
        boolean free = current == null || current.isEmpty();
        Duration leaseDuration = spec == null || spec.getLeaseDurationSeconds() == null
                ? leaseTimes.leaseDuration()
                : Duration.ofSeconds(spec.getLeaseDurationSeconds());
        if (!isHolder && !free && now - observedAtNanos < leaseDuration.toNanos()) {
            return false;
        }
        Lease next = buildNextLease(lease);
        if (!holder.addReplicaState(next, isHolder)) {
            return false;
        }
        client.resource(next).update();
        return true;
    }

    private Lease buildNextLease(@Nullable Lease before) {
        ZonedDateTime now = clock.now().atZone(ZoneOffset.UTC);
        LeaseSpec spec = before == null ? null : before.getSpec();
        boolean isHolder = before != null && holder.holds(before);
        int transitions = spec == null ? 0 : Objects.requireNonNullElse(spec.getLeaseTransitions(), 0);
        return (before == null
                        ? new LeaseBuilder()
                                .withNewMetadata()
                                .withNamespace(namespace)
                                .withName(name)
                                .endMetadata()
                        : new LeaseBuilder(before))
                .editMetadata()
                .addToAnnotations(annotations)
                .endMetadata()
                .withNewSpec()
                .withHolderIdentity(holder.identity())
                .withLeaseDurationSeconds(
                        Math.toIntExact(Math.max(1, leaseTimes.leaseDuration().toSeconds())))
                .withAcquireTime(isHolder && spec != null ? spec.getAcquireTime() : now)
                .withRenewTime(now)
                .withLeaseTransitions(before == null || isHolder ? transitions : transitions + 1)
                .endSpec()
                .build();
    }

    private void release() {
        onLeadershipLost("the application is shutting down");
        try {
            retryOnConflict(this::tryRelease);
        } catch (KubernetesClientException e) {
            LOG.info("Failed to release Lease {}/{}, which will expire: {}", namespace, name, e.getMessage());
        }
    }

    private boolean tryRelease() {
        Lease lease = client.leases().inNamespace(namespace).withName(name).get();
        if (lease == null || !holder.holds(lease)) {
            return false;
        }
        if (holder.removeReplicaState(lease)) {
            lease.getSpec().setHolderIdentity("");
        }
        client.resource(lease).update();
        return true;
    }

    private synchronized void onLeadershipLost(String reason) {
        if (leading) {
            leading = false;
            LOG.info("{}: {}", holder.stoppedLeadingMessage(), reason);
            onStoppedLeading.run();
        }
    }

    private void logFailure(KubernetesClientException failure) {
        Throwable root = failure;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        String message = root.getMessage() == null ? root.getClass().getSimpleName() : root.getMessage();
        if (failure.getCode() != 409 && !message.equals(lastFailureMessage)) {
            lastFailureMessage = message;
            LOG.warn("Failed to acquire or renew Lease {}/{}: {}", namespace, name, message);
        }
    }

    private long jitterMillis() {
        return platform.random().nextLong(leaseTimes.retryPeriod().toMillis() + 1);
    }

    private void sleep(Duration time) {
        try {
            platform.sleep(time);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
