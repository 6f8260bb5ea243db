package io.davit.hpa.decision;

import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscalerSpec;
import io.fabric8.kubernetes.api.model.autoscaling.v2.MetricStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A scaling decision and its inputs, from which conditions, Events and explanations are derived.
 *
 * @param currentReplicas the previous desired replica count
 * @param replicas the new replica count; equal to {@code currentReplicas} if it cannot be computed
 * @param reason the reason for a change
 * @param metricResults the metric results, in spec order
 * @param limits the limits that were applied, in order
 * @param history the history including this decision
 */
public record DesiredReplicas(
        int currentReplicas,
        int replicas,
        String reason,
        Outcome outcome,
        List<MetricResult> metricResults,
        List<LimitedReplicas> limits,
        ScalingHistory history) {

    public DesiredReplicas {
        metricResults = List.copyOf(metricResults);
        limits = List.copyOf(limits);
    }

    /** The basis of the decision. */
    public sealed interface Outcome {

        /** The target was scaled to zero externally, which disables autoscaling. */
        record Disabled() implements Outcome {}

        /** The replica count was outside the minimum or maximum, so no metrics were read. */
        record OutOfBounds() implements Outcome {}

        /**
         * @param metric the metric with the highest proposal
         */
        record Measured(String metric) implements Outcome {}

        /**
         * The replica count could not be computed.
         *
         * @param problem the reason scaling is not active
         */
        record Unknown(Condition problem, List<Warning> warnings) implements Outcome {

            public Unknown {
                warnings = List.copyOf(warnings);
            }
        }
    }

    /** The reason and message of a warning Event. */
    public record Warning(String reason, String message) {}

    /**
     * Computes the desired replicas.
     *
     * @param scaledToZero whether the HPA itself scaled the workload to zero
     */
    public static DesiredReplicas of(
            HorizontalPodAutoscalerSpec spec,
            Workload workload,
            Metrics metrics,
            ScalingHistory history,
            HpaSettings settings,
            ScalingMode mode,
            boolean scaledToZero,
            Instant now) {
        int current = workload.specReplicas();
        int min = Objects.requireNonNullElse(spec.getMinReplicas(), 1);
        int max = spec.getMaxReplicas();
        Duration retention = ScalingBehavior.recommendationRetention(spec.getBehavior(), settings);
        ScalingHistory seeded =
                history.recommendations().isEmpty() ? history.withRecommendation(current, now, retention) : history;
        boolean scalesFromZero = current == 0 && scaledToZero && hasObjectOrExternalMetrics(spec);
        if (current == 0 && !scalesFromZero && !(scaledToZero && min != 0)) {
            return withoutMetrics(current, current, "", new Outcome.Disabled(), seeded);
        }
        if (current > max) {
            return withoutMetrics(
                    current,
                    max,
                    "Current number of replicas above Spec.MaxReplicas",
                    new Outcome.OutOfBounds(),
                    seeded);
        }
        if (current < min && !scalesFromZero) {
            return withoutMetrics(
                    current,
                    min,
                    "Current number of replicas below Spec.MinReplicas",
                    new Outcome.OutOfBounds(),
                    seeded);
        }
        if (workload.selectorProblem() != null) {
            return withoutMetrics(current, current, "", invalidSelectorOutcome(workload.selectorProblem()), seeded);
        }
        Tolerances tolerances = Tolerances.of(spec.getBehavior(), settings);
        MetricEvaluator metricEvaluator = new MetricEvaluator(workload, metrics, tolerances, settings, mode, now);
        HighestProposal highest = HighestProposal.of(
                spec.getMetrics().stream().map(metricEvaluator::evaluate).toList());
        if (highest.isUnusable(current)) {
            return new DesiredReplicas(
                    current,
                    current,
                    "",
                    highest.invalidSelectorOutcome(),
                    highest.metricResults(),
                    List.of(),
                    mode == ScalingMode.SAFE ? seeded.extendedBy(HpaSettings.SYNC_PERIOD, now) : seeded);
        }
        ScalingBehavior scalingBehavior = new ScalingBehavior(spec.getBehavior(), settings, seeded, now);
        LimitedReplicas stable = scalingBehavior.stabilize(current, highest.replicas());
        LimitedReplicas limited = scalingBehavior.applyLimits(current, stable.replicas(), min, max);
        if (scalesFromZero && limited.replicas() < min) {
            limited = LimitedReplicas.tooFewReplicas(stable.replicas(), min);
        }
        return new DesiredReplicas(
                current,
                limited.replicas(),
                highest.reason(current, min),
                new Outcome.Measured(highest.name()),
                highest.metricResults(),
                List.of(stable, limited),
                seeded.withRecommendation(highest.replicas(), now, retention));
    }

    private static boolean hasObjectOrExternalMetrics(HorizontalPodAutoscalerSpec spec) {
        return spec.getMetrics().stream()
                .anyMatch(metric -> "Object".equals(metric.getType()) || "External".equals(metric.getType()));
    }

    private static DesiredReplicas withoutMetrics(
            int current, int replicas, String reason, Outcome outcome, ScalingHistory history) {
        return new DesiredReplicas(current, replicas, reason, outcome, List.of(), List.of(), history);
    }

    private static Outcome invalidSelectorOutcome(Workload.SelectorProblem problem) {
        return new Outcome.Unknown(
                Condition.scalingActive(false, problem.reason(), problem.conditionMessage()),
                List.of(
                        new Warning(problem.eventReason(), problem.message()),
                        new Warning("FailedComputeMetricsReplicas", problem.message())));
    }

    public boolean changesReplicas() {
        return replicas != currentReplicas;
    }

    /** Returns the highest proposal of the metrics, or the current count if there is none. */
    public int highestProposal() {
        return limits.isEmpty() ? replicas : limits.getFirst().unlimitedReplicas();
    }

    /** Returns the current metrics for the HPA's status. */
    public List<MetricStatus> metricStatuses() {
        return metricResults.stream().map(MetricResult::status).toList();
    }

    /** Returns the conditions that follow from the decision alone, in order. */
    public List<Condition> conditions() {
        return switch (outcome) {
            case Outcome.Disabled disabled ->
                List.of(Condition.scalingActive(
                        false, "ScalingDisabled", "scaling is disabled since the replica count of the target is zero"));
            case Outcome.OutOfBounds bounds -> List.of();
            case Outcome.Unknown unknown -> List.of(unknown.problem());
            case Outcome.Measured measured ->
                Stream.concat(
                                Stream.of(Condition.scalingActive(
                                        true,
                                        "ValidMetricFound",
                                        "the HPA was able to successfully calculate a replica count from "
                                                + measured.metric() + describeSafeModeHold())),
                                limits.stream().map(LimitedReplicas::condition))
                        .toList();
        };
    }

    private String describeSafeModeHold() {
        boolean isHeld = highestProposal() == currentReplicas
                && metricResults.stream()
                        .anyMatch(result -> result instanceof MetricResult.Proposed proposed
                                && proposed.proposal().rule() == Proposal.Rule.MISSING_METRICS);
        return isHeld
                ? ", but safe mode does not scale down while "
                        + describeUnmeasuredPods().orElseThrow()
                : "";
    }

    /** Names the running pods that lack a metric, if there are any. */
    public Optional<String> describeUnmeasuredPods() {
        List<String> pods = metricResults.stream()
                .flatMap(result -> result.unmeasuredPods().stream())
                .distinct()
                .sorted()
                .toList();
        return pods.stream()
                .findFirst()
                .map(first -> pods.size() == 1
                        ? "pod %s has no metrics".formatted(first)
                        : "pod %s and %d more have no metrics".formatted(first, pods.size() - 1));
    }

    /** Returns the warning Events, in order. */
    public List<Warning> warnings() {
        List<Warning> warnings = new ArrayList<>();
        for (MetricResult metricResult : metricResults) {
            if (metricResult instanceof MetricResult.Failed failed) {
                warnings.add(
                        new Warning(failed.problem().reason(), failed.problem().message()));
            }
        }
        if (outcome instanceof Outcome.Unknown unknown) {
            warnings.addAll(unknown.warnings());
        }
        return warnings;
    }

    /** The highest proposal among the metrics. */
    private record HighestProposal(
            int replicas, String name, List<MetricResult> metricResults, List<MetricEvaluationException> problems) {

        static HighestProposal of(List<MetricResult> metricResults) {
            int replicas = 0;
            String name = "";
            List<MetricEvaluationException> problems = new ArrayList<>();
            for (MetricResult metricResult : metricResults) {
                switch (metricResult) {
                    case MetricResult.Failed failed -> problems.add(failed.problem());
                    case MetricResult.Proposed proposed -> {
                        int desired = proposed.proposal().replicas();
                        if (replicas == 0 || desired > replicas) {
                            replicas = desired;
                            name = proposed.name();
                        }
                    }
                }
            }
            return new HighestProposal(replicas, name, metricResults, problems);
        }

        String reason(int current, int min) {
            return replicas > current
                    ? name + " above target"
                    : replicas < current
                            ? "All metrics below target"
                            : current < min ? "Current number of replicas below Spec.MinReplicas" : "";
        }

        /** Scaling down is unsafe while some metrics are missing. */
        boolean isUnusable(int current) {
            return problems.size() >= metricResults.size() || (!problems.isEmpty() && replicas < current);
        }

        Outcome invalidSelectorOutcome() {
            MetricEvaluationException first = problems.isEmpty()
                    ? new MetricEvaluationException(
                            "InvalidMetricSourceType", "the spec has no metrics", "invalid metric source")
                    : problems.getFirst();
            return new Outcome.Unknown(
                    Condition.scalingActive(
                            false,
                            first.reason(),
                            "the HPA was unable to compute the replica count: " + first.message()),
                    List.of(new Warning(
                            "FailedComputeMetricsReplicas",
                            "invalid metrics (%d invalid out of %d), first error is: %s"
                                    .formatted(problems.size(), metricResults.size(), first.summary()))));
        }
    }
}
