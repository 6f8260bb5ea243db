package io.davit.operator.runtime;

import io.davit.model.internal.ExponentialBackoff;
import io.davit.operator.cache.Key;
import io.davit.operator.runtime.api.Causes;
import io.davit.operator.runtime.cluster.OperatorCluster;
import io.davit.operator.runtime.explain.Explanation;
import io.davit.operator.runtime.explain.ResourceReport;
import io.davit.operator.runtime.schedule.OperatorClock;
import io.davit.operator.runtime.schedule.Platform;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;

/**
 * Manages the lifecycle of all operators in the application.
 *
 * <p>They start asynchronously and independently: one whose cluster is unreachable, or that lacks a CRD or a permission,
 * is retried until it can start. They stop before the beans that they depend on.
 */
public final class Operators implements SmartLifecycle {

    private static final Logger LOG = LoggerFactory.getLogger(Operators.class);
    private static final ExponentialBackoff BACKOFF =
            ExponentialBackoff.doubling(Duration.ofMillis(250), Duration.ofSeconds(30));

    private final Map<String, Supplier<OperatorCluster>> clusterFactories;
    private final OperatorClock clock;
    private final Runnable onProgress;
    private final Map<String, OperatorCluster> openClusters = new TreeMap<>();
    private final Map<String, String> startupErrorsByCluster = new ConcurrentSkipListMap<>();
    private final List<Thread> connectorThreads = new CopyOnWriteArrayList<>();
    private volatile boolean running;
    private volatile boolean suspended;

    /**
     * @param clusterFactories the clusters by name; each supplier opens a new connection
     * @param onProgress called when an operator may have started, or has failed to
     */
    public Operators(
            Map<String, Supplier<OperatorCluster>> clusterFactories, OperatorClock clock, Runnable onProgress) {
        this.clusterFactories = clusterFactories;
        this.clock = clock;
        this.onProgress = onProgress;
    }

    @Override
    public void start() {
        running = true;
        if (suspended) {
            return;
        }
        clusterFactories.forEach((name, connect) -> {
            Thread connector = clock.platform()
                    .newThread(Platform.ThreadType.USER, "operators-" + name, () -> connectWithRetry(name, connect));
            connectorThreads.add(connector);
            connector.start();
        });
    }

    @Override
    public void stop() {
        running = false;
        connectorThreads.forEach(Thread::interrupt);
        List<OperatorCluster> open;
        synchronized (openClusters) {
            open = List.copyOf(openClusters.values());
            openClusters.clear();
        }
        open.forEach(OperatorCluster::close);
    }

    /** Stops the operators, and starts them again in the background with new caches. */
    public void reconnect() throws InterruptedException {
        reconnect(() -> {});
    }

    /** Like {@link #reconnect()}, with an action that no operator observes until it is complete. */
    public void reconnect(Runnable whileStopped) throws InterruptedException {
        stop();
        for (Thread connector : connectorThreads) {
            connector.join();
        }
        connectorThreads.clear();
        try {
            whileStopped.run();
        } finally {
            start();
        }
    }

    /** Keeps the operators stopped while those of another release are in charge, or lets them start again. */
    public void setSuspended(boolean value) throws InterruptedException {
        if (suspended != value) {
            suspended = value;
            if (running) {
                reconnect(startupErrorsByCluster::clear);
            }
            if (value) {
                onProgress.run();
            }
        }
    }

    /** Returns whether the operators have started, or are not meant to. */
    public boolean isReady() {
        return suspended || isStarted();
    }

    @Override
    public boolean isRunning() {
        return running;
    }

    /** Whether the application has no operators, controllers or reconcilers. */
    public boolean isEmpty() {
        return clusterFactories.isEmpty();
    }

    /** Returns whether the operators of every cluster have started and their caches have synced. */
    public boolean isStarted() {
        return isActiveEverywhere() && clusters().stream().allMatch(OperatorCluster::isStarted);
    }

    /** Returns whether at least one operator of every cluster has started. */
    public boolean isActiveEverywhere() {
        return clusters().size() == clusterFactories.size();
    }

    /** Returns an error that keeps an operator from starting, if any. */
    public Optional<String> startupError() {
        return startupErrors().values().stream().findFirst();
    }

    /** Returns the errors that keep operators from starting, by {@code cluster} or {@code cluster/operator}. */
    public Map<String, String> startupErrors() {
        Map<String, String> errors = new TreeMap<>(startupErrorsByCluster);
        openClusters()
                .forEach(cluster -> cluster.startupErrors()
                        .forEach((operator, error) -> errors.put(cluster.name() + "/" + operator, error)));
        return errors;
    }

    /**
     * Returns whether the operators are idle: no work is running, queued or due, and the watches have reported all of
     * their own writes.
     */
    public boolean isIdle() {
        return isStarted() && clusters().stream().allMatch(OperatorCluster::isIdle);
    }

    /** Advances the operators' clock, for tests. Work that becomes due runs immediately. */
    public void advanceClock(Duration by) {
        clock.advance(by);
    }

    /** Returns the explanation of a resource's last reconciliation. */
    public Optional<Explanation> explain(String cluster, String operator, String resource) {
        return clusters().stream()
                .filter(each -> each.name().equals(cluster))
                .findFirst()
                .flatMap(each -> each.explanations(operator).find(resource));
    }

    /** Returns a report of each operator that has reconciled the resource in this process. */
    public List<ResourceReport> reports(Key resource, String uid) {
        return clusters().stream()
                .flatMap(cluster -> cluster.operators().stream())
                .flatMap(operator -> operator.report(resource, uid).stream())
                .toList();
    }

    /** The clusters in which at least one operator has started. */
    public List<OperatorCluster> clusters() {
        return openClusters().stream().filter(OperatorCluster::isActive).toList();
    }

    private List<OperatorCluster> openClusters() {
        synchronized (openClusters) {
            return List.copyOf(openClusters.values());
        }
    }

    private void connectWithRetry(String name, Supplier<OperatorCluster> connect) {
        Duration delay = BACKOFF.initial();
        while (running) {
            OperatorCluster cluster = null;
            try {
                cluster = connect.get();
                cluster.startIndependently(onProgress);
                if (register(name, cluster)) {
                    awaitShutdown();
                    return;
                }
            } catch (RuntimeException | LinkageError e) {
                Causes.findOutOfMemoryError(e).ifPresent(Causes::reportUncaught);
                String message = Causes.describe(e);
                if (running && !message.equals(startupErrorsByCluster.put(name, message))) {
                    LOG.warn(
                            "Operators are waiting{}: {}",
                            clusterFactories.size() > 1 ? " for cluster " + name : "",
                            message);
                    LOG.debug("Operators wait", e);
                }
            }
            if (cluster != null) {
                cluster.close();
            }
            try {
                clock.platform().sleep(delay);
            } catch (InterruptedException e) {
                return;
            }
            delay = BACKOFF.next(delay);
        }
    }

    /** Blocks until shutdown, because without a web server no other thread keeps the JVM alive. */
    private static void awaitShutdown() {
        try {
            new CountDownLatch(1).await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean register(String name, OperatorCluster cluster) {
        synchronized (openClusters) {
            if (!running) {
                return false;
            }
            openClusters.put(name, cluster);
            startupErrorsByCluster.remove(name);
        }
        onProgress.run();
        return true;
    }
}
