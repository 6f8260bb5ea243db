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
 * @param responses when probes start to succeed
 * @param failsFrom when they start to fail again; {@link Instant#MAX} for never
 * @see <a href="https://kubernetes.io/docs/concepts/workloads/pods/probes/">Probes</a>
 */
record ProbeTimeline(Container container, Instant start, Instant responses, Instant failsFrom) {

    static ProbeTimeline of(Container container, ContainerBehavior behavior, Instant start) {
        return new ProbeTimeline(
                container,
                start,
                start.plus(behavior.readyAfter()),
                behavior.unhealthyAfter().map(start::plus).orElse(Instant.MAX));
    }

    /** A probe that has reached its failure threshold. */
    record Failure(String name, Probe probe, Instant at) {}

    /** Returns when the container counts as started. */
    Instant started() {
        Probe startup = container.getStartupProbe();
        return startup == null ? start : passes(startup, start, responses);
    }

    /** Returns when the container becomes ready, unless it fails first. */
    Instant ready() {
        Probe readiness = container.getReadinessProbe();
        Instant ready = passes(readiness, started(), responses);
        return readiness == null || ready.isBefore(failsFrom) ? ready : Instant.MAX;
    }

    /** Returns when the container stops being ready. */
    Instant unready() {
        Probe readiness = container.getReadinessProbe();
        return readiness == null
                ? Instant.MAX
                : lastFailure(readiness, started(), failsFrom, Instant.MAX).orElse(Instant.MAX);
    }

    /** Returns whether the readiness probe fails at least once after startup. */
    boolean isSlow() {
        Probe readiness = container.getReadinessProbe();
        return readiness != null
                && started()
                        .plus(seconds(readiness.getInitialDelaySeconds(), 0))
                        .isBefore(responses);
    }

    /** Returns the probe failure for which the container is killed, if any. */
    Optional<Failure> failure() {
        Probe startup = container.getStartupProbe();
        Optional<Failure> failed = startup == null
                ? Optional.empty()
                : lastFailure(startup, start, start, responses).map(at -> new Failure("Startup", startup, at));
        return failed.or(this::livenessFailure);
    }

    private Optional<Failure> livenessFailure() {
        Probe liveness = container.getLivenessProbe();
        return liveness == null
                ? Optional.empty()
                : lastFailure(liveness, started(), start, responses)
                        .or(() -> lastFailure(liveness, started(), failsFrom, Instant.MAX))
                        .map(at -> new Failure("Liveness", liveness, at));
    }

    /**
     * Returns when a probe reaches its success threshold.
     *
     * @param startTime when probing began
     * @param responses when the container starts to respond
     */
    private static Instant passes(@Nullable Probe probe, Instant startTime, Instant responses) {
        if (probe == null) {
            return responses.isAfter(startTime) ? responses : startTime;
        }
        int required = Math.max(1, Objects.requireNonNullElse(probe.getSuccessThreshold(), 1));
        return after(probe, startTime, responses).plus(period(probe).multipliedBy(required - 1L));
    }

    /**
     * Returns when a probe that fails during the given period reaches its failure threshold; empty if it never does.
     */
    private static Optional<Instant> lastFailure(Probe probe, Instant startTime, Instant from, Instant until) {
        if (from.equals(Instant.MAX)) {
            return Optional.empty();
        }
        Instant last = after(probe, startTime, from).plus(period(probe).multipliedBy(threshold(probe) - 1L));
        return Optional.of(last).filter(time -> time.isBefore(until));
    }

    /** Returns the time of the first probe at or after a moment. */
    private static Instant after(Probe probe, Instant startTime, Instant time) {
        Instant first = startTime.plus(seconds(probe.getInitialDelaySeconds(), 0));
        long late = Duration.between(first, time).toMillis();
        long period = period(probe).toMillis();
        return late <= 0 ? first : first.plusMillis((late + period - 1) / period * period);
    }

    /** Returns the probe's failure threshold. */
    static int threshold(Probe probe) {
        return Math.max(1, Objects.requireNonNullElse(probe.getFailureThreshold(), 3));
    }

    private static Duration period(Probe probe) {
        return seconds(probe.getPeriodSeconds(), 10);
    }

    private static Duration seconds(@Nullable Integer seconds, int fallback) {
        return Duration.ofSeconds(seconds == null ? fallback : seconds);
    }
}
