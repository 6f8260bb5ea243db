package io.davit.kubelet.simulation;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Probe;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Computes the probe results over time for one instance of a simulated container.
 *
 * @param succeedsFrom when probes start to succeed
 * @param failsFrom when they start to fail again; {@link Instant#MAX} for never
 * @see <a href="https://kubernetes.io/docs/concepts/workloads/pods/probes/">Probes</a>
 */
record ProbeTimeline(Container container, Instant containerStartTime, Instant succeedsFrom, Instant failsFrom) {

    static ProbeTimeline of(Container container, ContainerBehavior behavior, Instant start) {
        return new ProbeTimeline(
                container,
                start,
                start.plus(behavior.readyAfter()),
                behavior.unhealthyAfter().map(start::plus).orElse(Instant.MAX));
    }

    /** A probe that has reached its failure threshold. */
    record Failure(String probeType, Probe probe, Instant time) {}

    /** Returns when the container counts as started. */
    Instant startedAt() {
        Probe startup = container.getStartupProbe();
        return startup == null ? containerStartTime : successTime(startup, containerStartTime, succeedsFrom);
    }

    /** Returns when the container becomes ready, unless it fails first. */
    Instant readyAt() {
        Probe readiness = container.getReadinessProbe();
        Instant ready = successTime(readiness, startedAt(), succeedsFrom);
        return readiness == null || ready.isBefore(failsFrom) ? ready : Instant.MAX;
    }

    /** Returns when the container stops being ready. */
    Instant unreadyAt() {
        Probe readiness = container.getReadinessProbe();
        return readiness == null
                ? Instant.MAX
                : failureTime(readiness, startedAt(), failsFrom, Instant.MAX).orElse(Instant.MAX);
    }

    /** Returns whether the readiness probe fails at least once after startup. */
    boolean failsReadinessInitially() {
        Probe readiness = container.getReadinessProbe();
        return readiness != null
                && startedAt()
                        .plus(secondsOrDefault(readiness.getInitialDelaySeconds(), 0))
                        .isBefore(succeedsFrom);
    }

    /** Returns the probe failure for which the container is killed, if any. */
    Optional<Failure> findFatalFailure() {
        Probe startup = container.getStartupProbe();
        Optional<Failure> failed = startup == null
                ? Optional.empty()
                : failureTime(startup, containerStartTime, containerStartTime, succeedsFrom)
                        .map(at -> new Failure("Startup", startup, at));
        return failed.or(this::findLivenessFailure);
    }

    private Optional<Failure> findLivenessFailure() {
        Probe liveness = container.getLivenessProbe();
        return liveness == null
                ? Optional.empty()
                : failureTime(liveness, startedAt(), containerStartTime, succeedsFrom)
                        .or(() -> failureTime(liveness, startedAt(), failsFrom, Instant.MAX))
                        .map(at -> new Failure("Liveness", liveness, at));
    }

    /**
     * Returns when a probe reaches its success threshold.
     *
     * @param startTime when probing began
     * @param respondsFrom when the container starts to respond
     */
    private static Instant successTime(@Nullable Probe probe, Instant startTime, Instant respondsFrom) {
        if (probe == null) {
            return respondsFrom.isAfter(startTime) ? respondsFrom : startTime;
        }
        int required = Math.max(1, Objects.requireNonNullElse(probe.getSuccessThreshold(), 1));
        return nextProbeTime(probe, startTime, respondsFrom).plus(period(probe).multipliedBy(required - 1L));
    }

    /**
     * Returns when a probe that fails during the given period reaches its failure threshold; empty if it never does.
     */
    private static Optional<Instant> failureTime(Probe probe, Instant startTime, Instant from, Instant until) {
        if (from.equals(Instant.MAX)) {
            return Optional.empty();
        }
        Instant last =
                nextProbeTime(probe, startTime, from).plus(period(probe).multipliedBy(failureThreshold(probe) - 1L));
        return Optional.of(last).filter(time -> time.isBefore(until));
    }

    /** Returns the time of the first probe at or after a moment. */
    private static Instant nextProbeTime(Probe probe, Instant startTime, Instant time) {
        Instant first = startTime.plus(secondsOrDefault(probe.getInitialDelaySeconds(), 0));
        long late = Duration.between(first, time).toMillis();
        long period = period(probe).toMillis();
        return late <= 0 ? first : first.plusMillis((late + period - 1) / period * period);
    }

    /** Returns the probe's failure threshold. */
    static int failureThreshold(Probe probe) {
        return Math.max(1, Objects.requireNonNullElse(probe.getFailureThreshold(), 3));
    }

    private static Duration period(Probe probe) {
        return secondsOrDefault(probe.getPeriodSeconds(), 10);
    }

    private static Duration secondsOrDefault(@Nullable Integer seconds, int fallback) {
        return Duration.ofSeconds(seconds == null ? fallback : seconds);
    }
}
