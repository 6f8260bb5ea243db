package io.davit.operator.runtime.reconcile.placement;

import io.davit.model.internal.ExponentialBackoff;
import io.davit.operator.cache.Key;
import io.davit.operator.runtime.api.Causes;
import io.davit.operator.runtime.schedule.Platform;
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
    private record Status(Availability availability, List<String> forbiddenNamespaces) {}

    private final Target target;
    private final TargetRuntime runtime;
    private final Platform platform;
    private final UnknownObjects unknownObjects;
    private final Set<Key> users = ConcurrentHashMap.newKeySet();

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
    }

    String name() {
        return target.location().name();
    }

    UnknownObjects unknownObjects() {
        return unknownObjects;
    }

    /** Returns the current session, whose caches may be incomplete. */
    Optional<TargetSession> session() {
        return Optional.ofNullable(session);
    }

    Availability availability() {
        TargetSession current = session;
        return current == null ? withoutSession : current.availability();
    }

    /** Returns whether the objects of a resource are known, and enqueues the resource when that changes. */
    Availability availabilityFor(Key resource) {
        users.add(resource);
        Availability availability = availability();
        List<String> forbidden = availability instanceof Availability.Available(TargetSession current)
                ? current.forbiddenAmong(current.namespacesOf(resource))
                : List.of();
        return forbidden.isEmpty()
                ? availability
                : new Availability.Unavailable("it denies access to the namespace " + forbidden.getFirst());
    }

    /** @throws Stalled if the administrator has not given the resource's namespace a counterpart in the target */
    void requireNamespaceOf(Key resource) {
        if (runtime.staysInOwnNamespace()) {
            target.location().requireAllowed(new Key(target.location().namespaceOf(resource), resource.name()));
        }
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
    void start(Consumer<ClusterObjects> subscriber, BiConsumer<Key, String> enqueue) {
        Consumer<String> enqueueUsers = reason -> users.forEach(resource -> enqueue.accept(resource, reason));
        Thread started = platform.newThread(
                Platform.ThreadType.VIRTUAL,
                "target " + name() + " of " + runtime.plan().name(),
                () -> run(subscriber, enqueueUsers));
        thread = started;
        started.start();
    }

    /** The loss of a session is no failure yet. The target is unavailable if a new one cannot be opened. */
    private void run(Consumer<ClusterObjects> subscriber, Consumer<String> enqueueUsers) {
        Duration delay = BACKOFF.initial();
        try {
            while (!closed) {
                try {
                    String configVersion = target.configVersion().get();
                    try (TargetSession opened = TargetSession.open(target, runtime, this::wakeUp)) {
                        subscriber.accept(opened.objects());
                        delay = BACKOFF.initial();
                        supervise(opened, configVersion, enqueueUsers);
                    }
                } catch (RuntimeException e) {
                    withoutSession = new Availability.Unavailable(Causes.describe(e));
                    publish(enqueueUsers);
                    platform.sleep(delay);
                    delay = BACKOFF.next(delay);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns when the session must be replaced. */
    private void supervise(TargetSession opened, String configVersion, Consumer<String> enqueueUsers)
            throws InterruptedException {
        session = opened;
        withoutSession = Availability.CONNECTING;
        try {
            var unused = opened.start(enqueueUsers).thenRun(this::wakeUp);
            long probedAt = platform.nanoTime();
            while (!closed) {
                platform.await(wakeUp, POLL_INTERVAL);
                wakeUp = new CompletableFuture<>();
                publish(enqueueUsers);
                if (opened.isSuspect()
                        || !(published.availability() instanceof Availability.Available)
                        || platform.nanoTime() - probedAt >= PROBE_INTERVAL.toNanos()) {
                    if (!configVersion.equals(target.configVersion().get())) {
                        return;
                    }
                    opened.confirmCluster();
                    probedAt = platform.nanoTime();
                }
            }
        } catch (RuntimeException e) {
            LOG.debug("Connecting to the target {} again: {}", name(), e.getMessage());
        } finally {
            session = null;
        }
    }

    private void wakeUp() {
        wakeUp.complete(null);
    }

    private Status status() {
        Availability availability = availability();
        return new Status(
                availability,
                availability instanceof Availability.Available(TargetSession current)
                        ? current.forbiddenAmong(target.location().namespaces())
                        : List.of());
    }

    private void publish(Consumer<String> enqueueUsers) {
        Status current = status();
        if (current.equals(published) || closed) {
            return;
        }
        switch (current.availability()) {
            case Availability.Available ignored -> {
                LOG.info("{} is watching the target {}", runtime.plan().name(), name());
                enqueueUsers.accept("the target " + name() + " is available");
            }
            case Availability.Unavailable(String reason) -> {
                LOG.warn("{} cannot use the target {}: {}", runtime.plan().name(), name(), reason);
                enqueueUsers.accept("the target " + name() + " is unavailable");
            }
            case Availability.Connecting ignored -> {}
        }
        published = current;
    }

    @Override
    public void close() {
        closed = true;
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
