package io.davit.hpa.decision;

import io.davit.hpa.decision.Proposal.Rule;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Calculates replica counts from metric values. The order of operations matches kube-controller-manager's, because
 * rounding determines on which side of a tolerance a value falls.
 *
 * @see <a href="https://kubernetes.io/docs/tasks/run-application/horizontal-pod-autoscale/#algorithm-details">Algorithm
 *     details</a>
 */
final class ReplicaCalculator {

    private final Tolerances tolerances;

    ReplicaCalculator(Tolerances tolerances) {
        this.tolerances = tolerances;
    }

    /** Relates the usage of pods to the target. */
    interface Usage {

        Measured of(Map<String, Long> metrics) throws Metrics.MissingException;

        /**
         * Returns the usage assumed for a pod without a metric, chosen so that it does not contribute to a scale-down.
         */
        long assumedUsage(String pod);
    }

    /**
     * @param level the value compared with the target: a percentage of requests, or an average in milli-units
     */
    record Measured(long level, long target, @Nullable Integer utilization, long average) {

        double ratio() {
            return level / (double) target;
        }
    }

    /**
     * @param target a percentage of the pods' requests
     */
    static Usage utilization(Map<String, Long> requests, int target) {
        return new Usage() {
            @Override
            public Measured of(Map<String, Long> metrics) throws Metrics.MissingException {
                return ofRequests(metrics, requests, target);
            }

            @Override
            public long assumedUsage(String pod) {
                return requests.getOrDefault(pod, 0L) * Math.max(100, target) / 100;
            }
        };
    }

    private static Measured ofRequests(Map<String, Long> metrics, Map<String, Long> requests, int target)
            throws Metrics.MissingException {
        long used = 0;
        long requested = 0;
        int pods = 0;
        for (Map.Entry<String, Long> metric : metrics.entrySet()) {
            Long request = requests.get(metric.getKey());
            if (request != null) {
                used = sum(used, metric.getValue());
                requested = sum(requested, request);
                pods++;
            }
        }
        if (requested == 0) {
            throw new Metrics.MissingException("no metrics returned matched known pods");
        }
        int utilization = (int) percent(used, requested);
        return new Measured(utilization, target, utilization, used / pods);
    }

    private static long percent(long used, long requested) {
        return used <= Long.MAX_VALUE / 100 ? used * 100 / requested : used / Math.max(1, requested / 100);
    }

    /**
     * @param target the average in milli-units
     */
    static Usage average(long target) {
        return new Usage() {
            @Override
            public Measured of(Map<String, Long> metrics) {
                long average = metrics.values().stream().reduce(0L, ReplicaCalculator::sum) / metrics.size();
                return new Measured(average, target, null, average);
            }

            @Override
            public long assumedUsage(String pod) {
                return target;
            }
        };
    }

    /** Adds with saturation. */
    static long sum(long a, long b) {
        long sum = a + b;
        return a > 0 && b > 0 && sum < 0 ? Long.MAX_VALUE : sum;
    }

    /** Calculates the proposal for a per-pod metric. */
    Proposal ofPods(int current, PodGroups groups, Map<String, Sample> samples, Usage usage)
            throws Metrics.MissingException {
        Map<String, Long> metrics = groups.countedSamples(samples);
        if (metrics.isEmpty()) {
            throw new Metrics.MissingException("did not receive metrics for targeted pods (pods might be unready)");
        }
        Measured measured = usage.of(metrics);
        double ratio = measured.ratio();
        boolean growsWhileStarting = !groups.unready().isEmpty() && ratio > 1.0;
        if (!growsWhileStarting && groups.missing().isEmpty()) {
            boolean holds = tolerances.hold(ratio);
            int ready = groups.ready();
            return proposal(
                    holds ? current : ceil(ratio * ready),
                    measured,
                    null,
                    ready,
                    holds ? Rule.TOLERANCE : Rule.PROPORTION,
                    Map.of());
        }
        Map<String, Long> assumptions = assumptions(groups, usage, ratio);
        metrics.putAll(assumptions);
        double conservativeRatio = usage.of(metrics).ratio();
        int replicas = ceil(conservativeRatio * metrics.size());
        Rule rule = rule(current, ratio, conservativeRatio, replicas);
        return proposal(
                rule == Rule.PROPORTION ? replicas : current,
                measured,
                conservativeRatio,
                metrics.size(),
                rule,
                assumptions);
    }

    private Rule rule(int current, double ratio, double conservativeRatio, int replicas) {
        if (tolerances.hold(conservativeRatio)) {
            return Rule.TOLERANCE;
        }
        boolean crosses = (ratio < 1.0 && conservativeRatio > 1.0) || (ratio > 1.0 && conservativeRatio < 1.0);
        boolean reversesDirection =
                (conservativeRatio < 1.0 && replicas > current) || (conservativeRatio > 1.0 && replicas < current);
        return crosses || reversesDirection ? Rule.TURNED : Rule.PROPORTION;
    }

    /**
     * Returns conservative usage assumptions: pods without metrics dampen any change, and starting pods dampen a
     * scale-up.
     */
    private static Map<String, Long> assumptions(PodGroups groups, Usage usage, double ratio) {
        Map<String, Long> assumptions = new HashMap<>();
        if (ratio != 1.0) {
            groups.missing().forEach(pod -> assumptions.put(pod, ratio < 1.0 ? usage.assumedUsage(pod) : 0L));
        }
        if (ratio > 1.0) {
            groups.unready().forEach(pod -> assumptions.put(pod, 0L));
        }
        return assumptions;
    }

    private static Proposal proposal(
            int replicas,
            Measured measured,
            @Nullable Double conservativeRatio,
            int multiplier,
            Rule rule,
            Map<String, Long> assumptions) {
        return new Proposal(
                replicas,
                measured.utilization(),
                measured.average(),
                measured.ratio(),
                conservativeRatio,
                multiplier,
                rule,
                assumptions);
    }

    /**
     * Calculates the safe-mode proposal from the usage of warmed-up pods and the desired replica count.
     *
     * <p>During a rollout, the pod count differs from that count, and new pods use more while they start. The load may
     * be per pod or shared among the ready pods. A change must be justified under both assumptions, so a rollout alone
     * never causes one.
     */
    Proposal ofSettledPods(int current, PodGroups groups, Map<String, Sample> samples, Usage usage)
            throws Metrics.MissingException {
        Map<String, Long> metrics = groups.countedSamples(samples);
        if (metrics.isEmpty()) {
            return proposeWhileUnsettled(current, groups, samples, usage);
        }
        Measured measured = usage.of(metrics);
        int missing = groups.missing().size();
        int replicas = Math.max(1, current);
        boolean isSteady = groups.isSettled() && groups.readyCount() == current;
        long level = measured.level();
        long seen = level * metrics.size() / (metrics.size() + missing);
        long min = isSteady ? level : Math.min(seen, seen * groups.readyCount() / replicas);
        long max = isSteady ? level : Math.max(level, Math.ceilDiv((level + 1) * groups.readyCount(), (long) replicas));
        double up = min / (double) measured.target();
        double down = max / (double) measured.target();
        if (up > 1.0 && !tolerances.hold(up)) {
            return proposal(ceil(up * current), measured, up, current, Rule.PROPORTION, Map.of());
        }
        if (down < 1.0 && !tolerances.hold(down)) {
            return missing > 0
                    ? proposal(current, measured, down, current, Rule.MISSING, Map.of())
                    : proposal(ceil(down * current), measured, down, current, Rule.PROPORTION, Map.of());
        }
        return proposal(current, measured, null, current, Rule.TOLERANCE, Map.of());
    }

    private static Proposal proposeWhileUnsettled(
            int current, PodGroups groups, Map<String, Sample> samples, Usage usage) throws Metrics.MissingException {
        Map<String, Long> all = new HashMap<>();
        samples.forEach((pod, sample) -> {
            if (groups.unready().contains(pod)) {
                all.put(pod, sample.milli());
            }
        });
        if (all.isEmpty()) {
            throw new Metrics.MissingException("did not receive metrics for targeted pods (pods might be unready)");
        }
        return proposal(current, usage.of(all), null, current, Rule.UNSETTLED, Map.of());
    }

    /**
     * Calculates the proposal for a {@code Value} target.
     *
     * @param ready the number of ready pods
     */
    Proposal value(int current, int ready, long used, long target) {
        double ratio = used / (double) target;
        if (current == 0) {
            return shared(ceil(ratio), used, ratio, 1, Rule.PROPORTION);
        }
        return tolerances.hold(ratio)
                ? shared(current, used, ratio, ready, Rule.TOLERANCE)
                : shared(ceil(ratio * ready), used, ratio, ready, Rule.PROPORTION);
    }

    /** Counts the pods that are running and ready. */
    static int ready(Collection<Pod> pods) throws Metrics.MissingException {
        if (pods.isEmpty()) {
            throw new Metrics.MissingException(
                    "unable to calculate ready pods: no pods returned by selector while calculating replica count");
        }
        return (int) pods.stream().filter(PodGroups::isReady).count();
    }

    /**
     * Calculates the proposal for an {@code AverageValue} target.
     *
     * @param replicas the current replica count
     */
    Proposal averageValue(int replicas, long used, long target) {
        double ratio = used / ((double) target * replicas);
        long average = replicas == 0 ? 0 : (long) Math.ceil(used / (double) replicas);
        return replicas != 0 && tolerances.hold(ratio)
                ? shared(replicas, average, ratio, replicas, Rule.TOLERANCE)
                : shared(ceil(used / (double) target), average, ratio, replicas, Rule.SHARED);
    }

    private static Proposal shared(int replicas, long milli, double ratio, int multiplier, Rule rule) {
        return new Proposal(replicas, null, milli, ratio, null, multiplier, rule, Map.of());
    }

    /** Rounds up, saturating at the largest possible replica count. */
    private static int ceil(double replicas) {
        return (int) Math.ceil(replicas);
    }
}
