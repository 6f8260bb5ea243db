package io.davit.cri.pods;

import io.davit.cri.api.CriException;
import io.davit.kubelet.ContainerRuntime;
import io.davit.operator.cache.Key;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.LifecycleHandler;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Probe;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The background tasks of one container instance: probing it and stopping it. */
final class RunningContainer implements Prober.Listener, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(RunningContainer.class);
    private static final long MIN_GRACE_SECONDS = 2;
    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

    private final NodeContext nodeContext;
    private final Pod pod;
    private final Container container;
    private final String containerId;
    private final HandlerRunner handlerRunner;
    private final List<Thread> stopThreads = new ArrayList<>();
    private @Nullable Prober prober;
    private volatile @Nullable Thread preStopThread;
    private volatile boolean postStartFailed;
    private Instant killDeadline = Instant.MAX;

    RunningContainer(NodeContext nodeContext, Pod pod, Container container, String containerId) {
        this.nodeContext = nodeContext;
        this.pod = pod;
        this.container = container;
        this.containerId = containerId;
        this.handlerRunner = new HandlerRunner(
                nodeContext.cri(),
                container,
                containerId,
                Objects.requireNonNullElse(pod.getStatus().getPodIP(), ""));
    }

    /** Returns the container's state. The first call starts the probes. */
    synchronized ContainerRuntime.Running currentState(ContainerStatus reported) {
        if (prober == null) {
            prober = new Prober(container, reported, handlerRunner, this, nodeContext.cluster()::now);
        }
        boolean finishes =
                pod.getSpec().getInitContainers().contains(container) && !"Always".equals(container.getRestartPolicy());
        return new ContainerRuntime.Running(
                prober.isStarted(),
                prober.isReady() && !finishes && !postStartFailed,
                Optional.empty(),
                Optional.empty());
    }

    /** Runs the {@code postStart} hook and waits for it. The container is stopped if the hook fails. */
    void runPostStart() throws InterruptedException {
        LifecycleHandler hook = container.getLifecycle() == null
                ? null
                : container.getLifecycle().getPostStart();
        if (hook != null && !handlerRunner.runHook(hook, Duration.ofMinutes(10))) {
            nodeContext.podEvents(pod).warning("FailedPostStartHook", "PostStartHook failed");
            postStartFailed = true;
            restart("FailedPostStartHook", null);
        }
    }

    /** Stops the container while its pod keeps running. */
    synchronized void restart(String message, @Nullable Long graceSeconds) {
        if (stopThreads.isEmpty()) {
            long grace = graceSeconds != null
                    ? graceSeconds
                    : Objects.requireNonNullElse(pod.getSpec().getTerminationGracePeriodSeconds(), 30L);
            stop(message, nodeContext.cluster().now().plusSeconds(grace));
        }
    }

    /**
     * Starts stopping the container, unless it is already stopping with the same or an earlier deadline. The pod is
     * requeued when it exits.
     */
    synchronized void stop(String message, Instant stopDeadline) {
        if (stopDeadline.isBefore(killDeadline)) {
            killDeadline = stopDeadline;
            Thread hook = startPreStop(message, stopDeadline);
            stopThreads.add(Thread.ofVirtual().name("stop-container").start(() -> terminate(hook, stopDeadline)));
        }
    }

    /** Starts the {@code preStop} hook unless it was started before, and returns its thread. */
    synchronized Thread startPreStop(String message, Instant stopDeadline) {
        if (preStopThread == null) {
            nodeContext.podEvents(pod).normal("Killing", message);
            preStopThread = Thread.ofVirtual().name("pre-stop").start(() -> runPreStop(stopDeadline));
            stopThreads.add(preStopThread);
        }
        return preStopThread;
    }

    private void runPreStop(Instant stopDeadline) {
        LifecycleHandler hook = container.getLifecycle() == null
                ? null
                : container.getLifecycle().getPreStop();
        try {
            if (hook != null
                    && secondsUntil(stopDeadline) > 0
                    && !handlerRunner.runHook(hook, Duration.ofSeconds(secondsUntil(stopDeadline)))
                    && !Thread.interrupted()) {
                nodeContext.podEvents(pod).warning("FailedPreStopHook", "PreStopHook failed");
            }
        } catch (InterruptedException e) {
            LOG.trace("The preStop hook was canceled");
        }
    }

    private void terminate(Thread hook, Instant stopDeadline) {
        try {
            var _ = hook.join(Duration.between(nodeContext.cluster().now(), stopDeadline));
            while (!tryStop(stopDeadline)) {
                Thread.sleep(RETRY_DELAY);
            }
            onStatusChange();
        } catch (InterruptedException e) {
            LOG.trace("The container has terminated, or the agent is stopping");
        }
    }

    private boolean tryStop(Instant stopDeadline) {
        try {
            nodeContext.cri().stopContainer(containerId, Math.max(MIN_GRACE_SECONDS, secondsUntil(stopDeadline)));
            return true;
        } catch (CriException e) {
            LOG.debug("Container {} of {} was not stopped: {}", container.getName(), Key.of(pod), e.getMessage());
            return false;
        }
    }

    private long secondsUntil(Instant stopDeadline) {
        return Math.ceilDiv(
                Duration.between(nodeContext.cluster().now(), stopDeadline).toMillis(), 1_000);
    }

    @Override
    public void recordWarning(String reason, String message) {
        nodeContext.podEvents(pod).warning(reason, message);
    }

    @Override
    public boolean isTerminating() {
        return preStopThread != null;
    }

    @Override
    public void onStatusChange() {
        nodeContext.cluster().enqueue(Key.of(pod));
    }

    @Override
    public void onUnhealthy(String name, Probe probe) {
        String then = "Never".equals(pod.getSpec().getRestartPolicy()) ? "" : ", will be restarted";
        restart(
                "Container %s failed %s probe%s".formatted(container.getName(), name, then),
                probe.getTerminationGracePeriodSeconds());
        onStatusChange();
    }

    @Override
    public synchronized void close() {
        stopThreads.forEach(Thread::interrupt);
        if (prober != null) {
            prober.close();
        }
    }
}
