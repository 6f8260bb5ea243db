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
    interface UsageTarget {

        Measurement measure(Map<String, Long> metrics) throws Metrics.MissingException;

        /**
         * Returns the usage assumed for a pod without a metric, chosen so that it does not contribute to a scale-down.
         */
        long assumedUsage(String pod);
    }

    /**
     * @param value the value compared with the target: a percentage of requests, or an average in milli-units
     */
    record Measurement(long value, long target, @Nullable Integer utilization, long average) {

        double ratio() {
            return value / (double) target;
        }
    }

    /**
     * @param target a percentage of the pods' requests
     */
    static UsageTarget utilizationTarget(Map<String, Long> requests, int target) {
        return new UsageTarget() {
            @Override
            public Measurement measure(Map<String, Long> metrics) throws Metrics.MissingException {
                return measureUtilization(metrics, requests, target);
            }

            @Override
            public long assumedUsage(String pod) {
                return requests.getOrDefault(pod, 0L) * Math.max(100, target) / 100;
            }
        };
    }

    private static Measurement measureUtilization(Map<String, Long> metrics, Map<String, Long> requests, int target)
            throws Metrics.MissingException {
        long used = 0;
        long requested = 0;
        int pods = 0;
        for (Map.Entry<String, Long> metric : metrics.entrySet()) {
            Long request = requests.get(metric.getKey());
            if (request != null) {
                used = saturatedAdd(used, metric.getValue());
                requested = saturatedAdd(requested, request);
                pods++;
            }
        }
        if (requested == 0) {
            throw new Metrics.MissingException("no metrics returned matched known pods");
        }
        int utilization = (int) percent(used, requested);
        return new Measurement(utilization, target, utilization, used / pods);
    }

    private static long percent(long used, long requested) {
        return used <= Long.MAX_VALUE / 100 ? used * 100 / requested : used / Math.max(1, requested / 100);
    }

    /**
     * @param target the average in milli-units
     */
    static UsageTarget averageValueTarget(long target) {
        return new UsageTarget() {
            @Override
            public Measurement measure(Map<String, Long> metrics) {
                long average = metrics.values().stream().reduce(0L, ReplicaCalculator::saturatedAdd) / metrics.size();
                return new Measurement(average, target, null, average);
            }

            @Override
            public long assumedUsage(String pod) {
                return target;
            }
        };
    }

    /** Adds with saturation. */
    static long saturatedAdd(long a, long b) {
        long sum = a + b;
        return a > 0 && b > 0 && sum < 0 ? Long.MAX_VALUE : sum;
    }

    /** Calculates the proposal for a per-pod metric. */
    Proposal proposeForPods(int current, PodGroups groups, Map<String, Sample> samples, UsageTarget usage)
            throws Metrics.MissingException {
        Map<String, Long> metrics = groups.readyPodValues(samples);
        if (metrics.isEmpty()) {
            throw new Metrics.MissingException("did not receive metrics for targeted pods (pods might be unready)");
        }
        Measurement measured = usage.measure(metrics);
        double ratio = measured.ratio();
        boolean growsWhileStarting = !groups.unreadyPods().isEmpty() && ratio > 1.0;
        if (!growsWhileStarting && groups.podsWithoutMetrics().isEmpty()) {
            boolean withinTolerance = tolerances.isWithin(ratio);
            int ready = groups.readyPodCount();
            return toProposal(
                    withinTolerance ? current : ceil(ratio * ready),
                    measured,
                    null,
                    ready,
                    withinTolerance ? Rule.TOLERANCE : Rule.PROPORTIONAL,
                    Map.of());
        }
        Map<String, Long> assumptions = assumedUsageByPod(groups, usage, ratio);
        metrics.putAll(assumptions);
        double conservativeRatio = usage.measure(metrics).ratio();
        int replicas = ceil(conservativeRatio * metrics.size());
        Rule rule = selectRule(current, ratio, conservativeRatio, replicas);
        return toProposal(
                rule == Rule.PROPORTIONAL ? replicas : current,
                measured,
                conservativeRatio,
                metrics.size(),
                rule,
                assumptions);
    }

    private Rule selectRule(int current, double ratio, double conservativeRatio, int replicas) {
        if (tolerances.isWithin(conservativeRatio)) {
            return Rule.TOLERANCE;
        }
        boolean crosses = (ratio < 1.0 && conservativeRatio > 1.0) || (ratio > 1.0 && conservativeRatio < 1.0);
        boolean reversesDirection =
                (conservativeRatio < 1.0 && replicas > current) || (conservativeRatio > 1.0 && replicas < current);
        return crosses || reversesDirection ? Rule.DIRECTION_REVERSED : Rule.PROPORTIONAL;
    }

    /**
     * Returns conservative usage assumptions: pods without metrics dampen any change, and starting pods dampen a
     * scale-up.
     */
    private static Map<String, Long> assumedUsageByPod(PodGroups groups, UsageTarget usage, double ratio) {
        Map<String, Long> assumptions = new HashMap<>();
        if (ratio != 1.0) {
            groups.podsWithoutMetrics()
                    .forEach(pod -> assumptions.put(pod, ratio < 1.0 ? usage.assumedUsage(pod) : 0L));
        }
        if (ratio > 1.0) {
            groups.unreadyPods().forEach(pod -> assumptions.put(pod, 0L));
        }
        return assumptions;
    }

    private static Proposal toProposal(
            int replicas,
            Measurement measured,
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
    Proposal proposeForWarmedUpPods(int current, PodGroups groups, Map<String, Sample> samples, UsageTarget usage)
            throws Metrics.MissingException {
        Map<String, Long> metrics = groups.readyPodValues(samples);
        metrics.keySet().retainAll(groups.classifications().keySet()); // an unlisted pod may be starting
        if (metrics.isEmpty()) {
            return proposeWhileWarmingUp(current, groups, samples, usage);
        }
        Measurement measured = usage.measure(metrics);
        int missing = groups.podsWithoutMetrics().size();
        int replicas = Math.max(1, current);
        boolean isSteady = groups.areAllReadyOrIgnored() && groups.readyCount() == current;
        long level = measured.value();
        long averageLevel = level * metrics.size() / (metrics.size() + missing);
        long min = isSteady ? level : Math.min(averageLevel, level * metrics.size() / replicas);
        long max = isSteady ? level : Math.max(level, Math.ceilDiv((level + 1) * groups.readyCount(), (long) replicas));
        double up = min / (double) measured.target();
        double down = max / (double) measured.target();
        if (up > 1.0 && !tolerances.isWithin(up)) {
            return toProposal(ceil(up * current), measured, up, current, Rule.PROPORTIONAL, Map.of());
        }
        if (down < 1.0 && !tolerances.isWithin(down)) {
            return missing > 0
                    ? toProposal(current, measured, down, current, Rule.MISSING_METRICS, Map.of())
                    : toProposal(ceil(down * current), measured, down, current, Rule.PROPORTIONAL, Map.of());
        }
        return toProposal(current, measured, null, current, Rule.TOLERANCE, Map.of());
    }

    private static Proposal proposeWhileWarmingUp(
            int current, PodGroups groups, Map<String, Sample> samples, UsageTarget usage)
            throws Metrics.MissingException {
        Map<String, Long> all = new HashMap<>();
        samples.forEach((pod, sample) -> {
            if (groups.unreadyPods().contains(pod)) {
                all.put(pod, sample.milliValue());
            }
        });
        if (all.isEmpty()) {
            throw new Metrics.MissingException("did not receive metrics for targeted pods (pods might be unready)");
        }
        return toProposal(current, usage.measure(all), null, current, Rule.WARMING_UP, Map.of());
    }

    /**
     * Calculates the proposal for a {@code Value} target.
     *
     * @param ready the number of ready pods
     */
    Proposal proposeForValue(int current, int ready, long used, long target) {
        double ratio = used / (double) target;
        if (current == 0) {
            return valueProposal(ceil(ratio), used, ratio, 1, Rule.PROPORTIONAL);
        }
        return tolerances.isWithin(ratio)
                ? valueProposal(current, used, ratio, ready, Rule.TOLERANCE)
                : valueProposal(ceil(ratio * ready), used, ratio, ready, Rule.PROPORTIONAL);
    }

    /**
     * Calculates the safe-mode proposal for a {@code Value} target. Only pods that have warmed up justify a scale-up,
     * because the others have yet to lower the value. The surge of a rollout justifies no change.
     */
    Proposal proposeForValueInSafeMode(int current, int ready, int warmedUp, long used, long target) {
        double ratio = used / (double) target;
        int pods = ratio > 1.0 ? Math.min(warmedUp, current) : Math.max(ready, current);
        if (pods == current || tolerances.isWithin(ratio)) {
            return proposeForValue(current, current, used, target);
        }
        double adjusted = ratio * pods / current;
        int replicas = ceil(ratio * pods);
        Rule rule = selectRule(current, ratio, adjusted, replicas);
        return new Proposal(
                rule == Rule.PROPORTIONAL ? replicas : current, null, used, ratio, adjusted, current, rule, Map.of());
    }

    /** Counts the pods that are running and ready. */
    static int countReady(Collection<Pod> pods) throws Metrics.MissingException {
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
    Proposal proposeForAverageValue(int replicas, long used, long target) {
        double ratio = used / ((double) target * replicas);
        long average = replicas == 0 ? 0 : (long) Math.ceil(used / (double) replicas);
        return replicas != 0 && tolerances.isWithin(ratio)
                ? valueProposal(replicas, average, ratio, replicas, Rule.TOLERANCE)
                : valueProposal(ceil(used / (double) target), average, ratio, replicas, Rule.AVERAGE_VALUE);
    }

    private static Proposal valueProposal(int replicas, long milli, double ratio, int multiplier, Rule rule) {
        return new Proposal(replicas, null, milli, ratio, null, multiplier, rule, Map.of());
    }

    /** Rounds up, saturating at the largest possible replica count. */
    private static int ceil(double replicas) {
        return (int) Math.ceil(replicas);
    }
}
