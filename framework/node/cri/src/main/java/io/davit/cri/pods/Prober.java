package io.davit.cri.pods;

import io.davit.cri.api.CriException;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Probe;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the probes of one container instance, each in a virtual thread.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/workloads/pods/probes/">Probes</a>
 */
final class Prober implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Prober.class);

    /** Receives probe results. */
    interface Listener {
        void recordWarning(String reason, String message);

        /** Returns whether the container is being stopped. Only its readiness probe continues then. */
        boolean isTerminating();

        void onStatusChange();

        /** Called when a failed probe requires the container to be killed. */
        void onUnhealthy(String name, Probe probe);
    }

    private final Container container;
    private final HandlerRunner handlerRunner;
    private final Listener listener;
    private final Instant startTime;
    private final InstantSource clock;
    private final List<Thread> threads = new ArrayList<>();
    private volatile boolean started;
    private volatile boolean ready;
    private volatile boolean closed;

    /**
     * @param reported the container's last status, so that probe results survive a restart of the agent
     */
    Prober(
            Container container,
            ContainerStatus reported,
            HandlerRunner handlerRunner,
            Listener listener,
            InstantSource clock) {
        this.container = container;
        this.handlerRunner = handlerRunner;
        this.listener = listener;
        this.clock = clock;
        this.startTime = Instant.parse(reported.getState().getRunning().getStartedAt());
        this.started = container.getStartupProbe() == null || Boolean.TRUE.equals(reported.getStarted());
        this.ready = container.getReadinessProbe() == null || Boolean.TRUE.equals(reported.getReady());
        if (started) {
            startReadinessAndLivenessProbes();
        } else {
            runPeriodically("Startup", container.getStartupProbe(), this::onStartupResult);
        }
    }

    boolean isStarted() {
        return started;
    }

    boolean isReady() {
        return started && ready && !closed;
    }

    private boolean onStartupResult(boolean passed) {
        if (passed) {
            started = true;
            startReadinessAndLivenessProbes();
            listener.onStatusChange();
        } else {
            listener.onUnhealthy("startup", container.getStartupProbe());
        }
        return false;
    }

    private void startReadinessAndLivenessProbes() {
        runPeriodically("Readiness", container.getReadinessProbe(), passed -> {
            if (ready != passed) {
                ready = passed;
                listener.onStatusChange();
            }
            return true;
        });
        runPeriodically("Liveness", container.getLivenessProbe(), passed -> {
            if (!passed) {
                listener.onUnhealthy("liveness", container.getLivenessProbe());
            }
            return passed;
        });
    }

    /**
     * Runs a probe periodically.
     *
     * @param resultHandler receives each result that reaches its threshold, and returns whether to continue
     */
    private synchronized void runPeriodically(String name, @Nullable Probe probe, Predicate<Boolean> resultHandler) {
        if (probe != null && !closed) {
            threads.add(Thread.ofVirtual().name("probe").start(() -> {
                try {
                    runProbeLoop(name, probe, resultHandler);
                } catch (InterruptedException e) {
                    LOG.trace("Stopped probing a terminated container");
                }
            }));
        }
    }

    private void runProbeLoop(String name, Probe probe, Predicate<Boolean> resultHandler) throws InterruptedException {
        Instant next = startTime.plusSeconds(Objects.requireNonNullElse(probe.getInitialDelaySeconds(), 0));
        int successes = 0;
        int failures = 0;
        while (!closed) {
            Thread.sleep(Duration.between(clock.instant(), next));
            next = clock.instant().plusSeconds(Objects.requireNonNullElse(probe.getPeriodSeconds(), 10));
            if (isStopped(name)) {
                return;
            }
            ProbeResult result;
            try {
                result = handlerRunner.runProbe(probe);
            } catch (CriException e) {
                continue;
            }
            if (isStopped(name)) {
                return;
            }
            switch (result.status()) {
                case SUCCESS -> {}
                case WARNING -> listener.recordWarning("ProbeWarning", name + " probe warning: " + result.output());
                case FAILURE -> listener.recordWarning("Unhealthy", name + " probe failed: " + result.output());
                case UNKNOWN -> {
                    listener.recordWarning(
                            "Unhealthy", name + " probe errored and resulted in unknown state: " + result.output());
                    continue;
                }
            }
            boolean passed = result.status() != ProbeResult.Status.FAILURE;
            successes = passed ? successes + 1 : 0;
            failures = passed ? 0 : failures + 1;
            boolean decided = successes >= Objects.requireNonNullElse(probe.getSuccessThreshold(), 1)
                    || failures >= Objects.requireNonNullElse(probe.getFailureThreshold(), 3);
            if (decided && !resultHandler.test(passed)) {
                return;
            }
        }
    }

    private boolean isStopped(String probe) {
        return closed || (listener.isTerminating() && !probe.equals("Readiness"));
    }

    @Override
    public synchronized void close() {
        closed = true;
        threads.forEach(Thread::interrupt);
    }
}
