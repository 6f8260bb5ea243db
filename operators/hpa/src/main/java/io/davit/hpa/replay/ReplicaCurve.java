package io.davit.hpa.replay;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** The simulated replica count of a workload over time. */
public record ReplicaCurve(List<CurvePoint> points) {

    /** A change that is reverted within this time counts as flapping. */
    private static final Duration FLAP_WINDOW = Duration.ofMinutes(5);

    /** The factor by which a workload can briefly exceed its target. */
    private static final double BURST_FACTOR = 1.1;

    public ReplicaCurve {
        points = List.copyOf(points);
    }

    /**
     * @param requiredReplicas the number of replicas that would meet the target exactly
     * @param readyReplicas the number of ready replicas
     */
    public record CurvePoint(Instant timestamp, double requiredReplicas, int readyReplicas, int replicas) {}

    Duration duration() {
        return Duration.between(
                points.getFirst().timestamp(), points.getLast().timestamp().plus(Simulation.SYNC_PERIOD));
    }

    /** Counts the changes that were reverted within five minutes. */
    public int flapCount() {
        int flaps = 0;
        int direction = 0;
        Instant changed = Instant.MIN;
        for (int i = 1; i < points.size(); i++) {
            CurvePoint point = points.get(i);
            int by = Integer.signum(point.replicas() - points.get(i - 1).replicas());
            if (by != 0) {
                if (by == -direction && point.timestamp().isBefore(changed.plus(FLAP_WINDOW))) {
                    flaps++;
                }
                direction = by;
                changed = point.timestamp();
            }
        }
        return flaps;
    }

    public int peakReplicas() {
        return points.stream().mapToInt(CurvePoint::replicas).max().orElse(0);
    }

    public double replicaHours() {
        return points.stream().mapToInt(CurvePoint::replicas).sum() * Simulation.SYNC_PERIOD.toSeconds() / 3600.0;
    }

    /** Returns the total time during which too few replicas were ready. */
    public Duration underprovisionedTime() {
        long moments = this.points.stream()
                .filter(each -> each.requiredReplicas() > each.readyReplicas() * BURST_FACTOR)
                .count();
        return Simulation.SYNC_PERIOD.multipliedBy(moments);
    }
}
