package io.davit.operator.runtime.reconcile.placement;

import io.davit.model.internal.ExponentialBackoff;
import io.davit.operator.cache.Key;
import io.davit.operator.runtime.api.Causes;
import io.davit.operator.runtime.informer.WatchFailure;
import io.davit.operator.runtime.metrics.Gauges;
import io.davit.operator.runtime.metrics.Telemetry;
import io.davit.operator.runtime.schedule.Platform;
import io.micrometer.core.instrument.Tags;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps one operator connected to one target, on a thread of its own, and enqueues the resources that use the target when
 * its availability changes.
 */
final class TargetConnection implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(TargetConnection.class);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    private static final Duration PROBE_INTERVAL = Duration.ofSeconds(10);
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);
    private static final ExponentialBackoff BACKOFF = ExponentialBackoff.doubling(POLL_INTERVAL, PROBE_INTERVAL);

    /** What the resources have been told. */
    private record Status(Availability availability, List<String> failedWatches) {}

    private final TargetRuntime runtime;
    private final Platform platform;
    private final UnknownObjects unknownObjects;
    private final Optional<InstallationFence> fence;
    private final Set<Key> users = ConcurrentHashMap.newKeySet();

    private volatile Target target;
    private volatile BiConsumer<Key, String> enqueue = (resource, reason) -> {};
    private volatile @Nullable Gauges meters;
    private volatile @Nullable TargetSession session;
    private volatile Availability withoutSession = Availability.CONNECTING;
    private volatile Status published = new Status(Availability.CONNECTING, List.of());
    private volatile CompletableFuture<Void> wakeUp = new CompletableFuture<>();
    private volatile @Nullable Thread thread;
    private volatile boolean closed;

    TargetConnection(Target target, TargetRuntime runtime) {
        this.target = target;
        this.runtime = runtime;
        this.platform = runtime.home().platform();
        this.unknownObjects = new UnknownObjects(name());
        this.fence =
                target.shared() && !runtime.preview() ? Optional.of(new InstallationFence(runtime)) : Optional.empty();
    }

    String name() {
        return target.location().name();
    }

    UnknownObjects unknownObjects() {
        return unknownObjects;
    }

    void registerMeters(Telemetry telemetry) {
        Gauges gauges = new Gauges(telemetry);
        Tags tags = Tags.of("controller", runtime.plan().name(), "target", name());
        gauges.register(
                "davit.operator.target.available",
                "Whether the operator's caches of a target are current",
                tags,
                this,
                each -> each.availability() instanceof Availability.Available ? 1 : 0);
        gauges.register(
                "davit.operator.target.failed.watches",
                "The number of watches in a target that keep failing",
                tags,
                this,
                each -> each.session()
                        .map(current -> current.failedWatches().size())
                        .orElse(0));
        gauges.register(
                "davit.operator.target.unknown.objects",
                "The number of objects in a target whose resource is unknown",
                tags,
                unknownObjects,
                UnknownObjects::count);
        meters = gauges;
    }

    /** Takes the target's current settings. Other namespaces need other caches, and so a new session. */
    void update(Target current) {
        boolean changed = !current.location().equals(target.location());
        target = current;
        if (changed) {
            wakeUp();
            enqueueUsers("the target " + name() + " has changed");
        }
    }

    void enqueueUsers(String reason) {
        users.forEach(resource -> enqueue.accept(resource, reason));
    }

    /** Returns the current session, whose caches may be incomplete. */
    Optional<TargetSession> session() {
        return Optional.ofNullable(session);
    }

    Availability availability() {
        TargetSession current = session;
        return current == null || isOutdated(current) ? withoutSession : current.availability();
    }

    private boolean isOutdated(TargetSession opened) {
        return !opened.location().equals(target.location());
    }

    /** See {@link InstallationFence#fencingReason}. */
    Optional<String> fencingReason() {
        return fence.flatMap(InstallationFence::fencingReason);
    }

    /** Returns whether the objects of a resource are known, and enqueues the resource when that changes. */
    Availability availabilityFor(Key resource) {
        users.add(resource);
        Availability availability = availability();
        if (availability instanceof Availability.Available(TargetSession current)
                && current.findFailureOfAllWatches(current.namespacesOf(resource))
                                .orElse(null)
                        instanceof WatchFailure failure) {
            return new Availability.Unavailable(
                    failure.isForbidden() && !failure.namespace().isEmpty()
                            ? "it denies access to the namespace " + failure.namespace()
                            : failure.reason());
        }
        return availability;
    }

    /** @throws Stalled if the administrator has not given the resource's namespace a counterpart in the target */
    void requireNamespaceOf(Key resource) {
        users.add(resource);
        if (runtime.staysInOwnNamespace()) {
            target.location().requireAllowed(counterpartOf(resource));
        }
    }

    boolean hasNamespaceFor(Key resource) {
        return !runtime.staysInOwnNamespace() || target.location().contains(counterpartOf(resource));
    }

    private Key counterpartOf(Key resource) {
        return new Key(target.location().namespaceOf(resource), resource.name());
    }

    void forget(Key resource) {
        users.remove(resource);
        session().ifPresent(current -> current.objects().related().releaseReferences(resource));
    }

    boolean isIdle() {
        Status current = status();
        return current.equals(published)
                && switch (current.availability()) {
                    case Availability.Available(TargetSession available) -> available.isCaughtUp();
                    case Availability.Connecting ignored -> false;
                    case Availability.Unavailable ignored -> true;
                };
    }

    /** @param subscriber registers the listeners of each session's caches */
    void start(Consumer<ClusterObjects> subscriber, BiConsumer<Key, String> queue) {
        enqueue = queue;
        Thread started = platform.newThread(
                Platform.ThreadType.VIRTUAL,
                "target " + name() + " of " + runtime.plan().name(),
                () -> run(subscriber));
        thread = started;
        started.start();
    }

    /** The loss of a session is no failure yet. The target is unavailable if a new one cannot be opened. */
    private void run(Consumer<ClusterObjects> subscriber) {
        Duration delay = BACKOFF.initial();
        try {
            while (!closed) {
                try {
                    String configVersion = target.configVersion().get();
                    try (TargetSession opened = TargetSession.open(target, runtime, this::wakeUp)) {
                        if (fence.isPresent()) {
                            fence.get().verify(opened);
                        }
                        subscriber.accept(opened.objects());
                        delay = BACKOFF.initial();
                        supervise(opened, configVersion);
                    }
                } catch (RuntimeException e) {
                    withoutSession = new Availability.Unavailable(Causes.describe(e));
                    publish();
                    awaitWakeUp(delay);
                    delay = BACKOFF.next(delay);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns when the session must be replaced. */
    private void supervise(TargetSession opened, String configVersion) throws InterruptedException {
        session = opened;
        withoutSession = Availability.CONNECTING;
        fence.ifPresent(InstallationFence::admit);
        try {
            var unused = opened.start(this::enqueueUsers).thenRun(this::wakeUp);
            long probedAt = platform.nanoTime();
            while (!closed && !isOutdated(opened)) {
                awaitWakeUp(POLL_INTERVAL);
                publish();
                if (opened.isSuspect()
                        || !(published.availability() instanceof Availability.Available)
                        || platform.nanoTime() - probedAt >= PROBE_INTERVAL.toNanos()) {
                    if (!configVersion.equals(target.configVersion().get())) {
                        return;
                    }
                    opened.confirmAlive();
                    probedAt = platform.nanoTime();
                }
                fence.ifPresent(each -> each.renew(opened));
            }
        } catch (RuntimeException e) {
            LOG.debug("Connecting to the target {} again: {}", name(), e.getMessage());
        } finally {
            session = null;
        }
    }

    private void awaitWakeUp(Duration timeout) throws InterruptedException {
        platform.await(wakeUp, timeout);
        wakeUp = new CompletableFuture<>();
    }

    private void wakeUp() {
        wakeUp.complete(null);
    }

    private Status status() {
        Availability availability = availability();
        return new Status(
                availability,
                availability instanceof Availability.Available(TargetSession current)
                        ? current.failedWatches().stream()
                                .map(each -> each.kind().plural() + "/" + each.namespace())
                                .toList()
                        : List.of());
    }

    private void publish() {
        Status current = status();
        if (current.equals(published) || closed) {
            return;
        }
        switch (current.availability()) {
            case Availability.Available ignored -> {
                LOG.info("{} is watching the target {}", runtime.plan().name(), name());
                enqueueUsers("the target " + name() + " is available");
            }
            case Availability.Unavailable(String reason) -> {
                LOG.warn("{} cannot use the target {}: {}", runtime.plan().name(), name(), reason);
                enqueueUsers("the target " + name() + " is unavailable");
            }
            case Availability.Connecting ignored -> {}
        }
        published = current;
    }

    @Override
    public void close() {
        closed = true;
        if (meters instanceof Gauges gauges) {
            gauges.close();
        }
        if (thread instanceof Thread running) {
            running.interrupt();
            try {
                platform.join(running, CLOSE_TIMEOUT);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
