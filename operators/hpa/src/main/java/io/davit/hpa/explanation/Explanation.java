package io.davit.hpa.explanation;

import io.davit.hpa.autoscaler.AutoscalerDecision;
import io.davit.hpa.decision.DesiredReplicas;
import io.davit.hpa.decision.DesiredReplicas.Outcome;
import io.davit.hpa.decision.LimitedReplicas;
import io.davit.hpa.decision.MetricResult;
import io.davit.hpa.decision.PodClassification;
import io.davit.hpa.decision.Proposal;
import io.davit.hpa.decision.Sample;
import io.davit.hpa.decision.Tolerances;
import io.davit.hpa.recording.LoadSeries;
import io.davit.hpa.requests.ResourceRecommendation;
import io.davit.model.internal.TextTable;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.autoscaling.v2.MetricSpec;
import io.fabric8.kubernetes.api.model.autoscaling.v2.MetricTarget;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Renders a decision as text: each metric with its pods, then each limit in the order applied. */
final class Explanation {

    private final Tolerances tolerances;
    private final StringBuilder output = new StringBuilder();
    private final boolean isAutoscaler;
    private int stepNumber;

    private Explanation(Tolerances tolerances, boolean isAutoscaler) {
        this.isAutoscaler = isAutoscaler;
        this.tolerances = tolerances;
    }

    static String render(DesiredReplicas decision, Tolerances tolerances) {
        Explanation explanation = new Explanation(tolerances, false);
        explanation.explainSteps(decision);
        return explanation.formatResult("Result", decision.currentReplicas(), decision.replicas());
    }

    static String render(AutoscalerDecision decision, Tolerances tolerances, boolean isRecommendation) {
        Explanation explanation = new Explanation(tolerances, true);
        if (decision.hpaDecision() != null) {
            explanation.explainSteps(decision.hpaDecision());
        }
        decision.adjustments().forEach(explanation::explainStep);
        return explanation.formatResult(
                isRecommendation ? "Recommendation" : "Result", decision.currentReplicas(), decision.replicas());
    }

    private void explainSteps(DesiredReplicas decision) {
        decision.metricResults().forEach(this::explainMetric);
        switch (decision.outcome()) {
            case Outcome.Disabled disabled ->
                explainStep(
                        "The target was scaled to zero by something other than the autoscaler: autoscaling is disabled until it has a replica.");
            case Outcome.OutOfBounds bounds -> explainStep(decision.reason() + ": metrics are not evaluated.");
            case Outcome.Unknown unknown -> explainUnavailableMetrics(decision, unknown);
            case Outcome.Measured measured -> {
                if (decision.metricResults().size() > 1) {
                    explainStep("The highest recommendation wins: " + formatReplicas(decision.highestProposal())
                            + ", from " + measured.metric().replace("(nil)", "") + ".");
                }
                decision.limits().forEach(this::explainLimit);
            }
        }
    }

    private String formatResult(String label, int current, int replicas) {
        output.append(
                current != replicas
                        ? "%n%s: scale from %d to %s.%n".formatted(label, current, formatReplicas(replicas))
                        : "%n%s: stay at %s.%n".formatted(label, formatReplicas(replicas)));
        return output.toString();
    }

    private void explainStep(String sentence) {
        stepNumber++;
        output.append("%n%d. %s%n".formatted(stepNumber, sentence));
    }

    private void appendLine(String line) {
        output.append("   ").append(line).append(System.lineSeparator());
    }

    private void explainUnavailableMetrics(DesiredReplicas decision, Outcome.Unknown unknown) {
        boolean hasAnyMetric = decision.metricResults().stream().anyMatch(MetricResult.Proposed.class::isInstance);
        explainStep(
                hasAnyMetric
                        ? "The other metrics recommend scaling down, which is unsafe while a metric is unavailable: no change."
                        : "No metric is available: no change.");
        if (decision.metricResults().isEmpty()) {
            appendLine(unknown.problem().message());
        }
    }

    private void explainMetric(MetricResult metricResult) {
        switch (metricResult) {
            case MetricResult.Failed failed -> {
                explainStep(metricName(failed.spec()) + " is unavailable.");
                appendLine(String.valueOf(failed.reason()));
            }
            case MetricResult.Proposed proposed -> {
                explainStep(proposed.name().replace("(nil)", "") + " recommends "
                        + formatReplicas(proposed.proposal().replicas()) + ".");
                explainCalculation(proposed);
                explainPods(proposed);
            }
        }
    }

    private static String metricName(MetricSpec spec) {
        return "The " + spec.getType() + " metric";
    }

    /** Returns the name of the resource, such as {@code memory}; empty for other metric types. */
    private static String resourceName(MetricSpec spec) {
        return switch (spec.getType()) {
            case "Resource" -> spec.getResource().getName();
            case "ContainerResource" -> spec.getContainerResource().getName();
            default -> "";
        };
    }

    private void explainCalculation(MetricResult.Proposed proposed) {
        Proposal proposal = proposed.proposal();
        String metric = resourceName(proposed.spec());
        Sample total = proposed.total();
        if (total != null && total.gap() != null) {
            appendLine("The value is incomplete: " + total.gap() + ".");
        }
        if (total != null && proposal.multiplier() == 0 && proposal.rule() == Proposal.Rule.AVERAGE_VALUE) {
            appendLine("The total of %s divided by the target per pod, %s, rounded up: %d."
                    .formatted(
                            MetricFormat.formatValue(metric, total.milliValue()),
                            formatTarget(metric, LoadSeries.metricTarget(proposed.spec())),
                            proposal.replicas()));
            return;
        }
        appendLine("Current %s, target %s: the ratio is %s."
                .formatted(
                        formatMeasurement(metric, proposal),
                        formatTarget(metric, LoadSeries.metricTarget(proposed.spec())),
                        formatRatio(proposal.ratio())));
        Double conservativeRatio = proposal.conservativeRatio();
        if (conservativeRatio != null) {
            appendLine("Adjusted for unready pods and missing metrics, the ratio is " + formatRatio(conservativeRatio)
                    + ".");
        }
        double last = conservativeRatio == null ? proposal.ratio() : conservativeRatio;
        appendLine(
                switch (proposal.rule()) {
                    case PROPORTIONAL ->
                        "%s x %d = %s, rounded up: %d."
                                .formatted(
                                        formatRatio(last),
                                        proposal.multiplier(),
                                        formatRatio(last * proposal.multiplier()),
                                        proposal.replicas());
                    case AVERAGE_VALUE ->
                        "The total divided by the target per pod, rounded up: " + proposal.replicas() + ".";
                    case CAPPED -> "More replicas than partitions would be idle: " + proposal.replicas() + ".";
                    case TOLERANCE ->
                        "That is within the tolerance of %s to %s: no change."
                                .formatted(
                                        formatRatio(1 - tolerances.scaleDown()), formatRatio(1 + tolerances.scaleUp()));
                    case DIRECTION_REVERSED ->
                        "Unready pods or missing metrics could reverse the scaling direction: no change.";
                    case MISSING_METRICS -> "Safe mode does not scale down while pods have no metrics: no change.";
                    case WARMING_UP -> "Safe mode waits until a pod has been ready for a minute: no change.";
                });
    }

    private static String formatRatio(double ratio) {
        return MetricFormat.formatRatio(ratio);
    }

    private static String formatMeasurement(String metric, Proposal proposal) {
        return proposal.utilization() == null
                ? MetricFormat.formatValue(metric, proposal.milliValue())
                : proposal.utilization() + " % of requests";
    }

    private static String formatTarget(String metric, MetricTarget target) {
        Quantity value = target.getAverageValue() == null ? target.getValue() : target.getAverageValue();
        return value == null
                ? target.getAverageUtilization() + " %"
                : MetricFormat.formatValue(metric, Sample.toMilli(value));
    }

    private void explainPods(MetricResult.Proposed proposed) {
        if (proposed.podClassifications().isEmpty()) {
            return;
        }
        String metric = resourceName(proposed.spec());
        boolean isUtilizationTarget = !proposed.requests().isEmpty();
        TextTable textTable = new TextTable();
        textTable.add(isUtilizationTarget ? List.of("POD", "USES", "REQUESTS", "") : List.of("POD", "USES", ""));
        new TreeMap<>(proposed.podClassifications()).forEach((pod, classification) -> {
            Sample sample = proposed.samples().get(pod);
            String uses = sample == null ? "?" : MetricFormat.formatValue(metric, sample.milliValue());
            String reason =
                    describeClassification(classification, proposed.proposal().assumedUsage(), pod, metric);
            textTable.add(
                    isUtilizationTarget
                            ? List.of(
                                    pod,
                                    uses,
                                    MetricFormat.formatValue(
                                            metric, proposed.requests().getOrDefault(pod, 0L)),
                                    reason)
                            : List.of(pod, uses, reason));
        });
        textTable.toString().lines().forEach(this::appendLine);
        if (isUtilizationTarget) {
            recommendResourceRequest(metric, proposed.samples().values());
        }
    }

    /** Recommends a request, because wrong requests make utilization misleading. */
    private void recommendResourceRequest(String metric, Collection<Sample> used) {
        Optional<ResourceRecommendation> advice = switch (metric) {
            case "cpu" -> ResourceRecommendation.forCpu(used, 1);
            case "memory" -> ResourceRecommendation.forMemory(used, 1);
            default -> Optional.empty();
        };
        advice.ifPresent(
                each -> appendLine("Based on current usage, each pod should request about " + each.target() + "."));
    }

    private static String describeClassification(
            PodClassification classification, Map<String, Long> assumptions, String pod, String metric) {
        Long assumed = assumptions.get(pod);
        return classification == PodClassification.COUNTED
                ? classification.reason()
                : classification.reason()
                        + (assumed == null
                                ? ": does not count"
                                : ": counts as " + MetricFormat.formatValue(metric, assumed));
    }

    private void explainLimit(LimitedReplicas limited) {
        String description = switch (limited.rule()) {
            case STABILIZATION -> "Stabilization";
            case LIMITS -> "Limits";
        };
        explainStep(
                limited.isLimited()
                        ? "%s: %d becomes %d.".formatted(description, limited.unlimitedReplicas(), limited.replicas())
                        : "%s: %d is unchanged.".formatted(description, limited.replicas()));
        appendLine(
                isAutoscaler && limited.reason().equals("TooFewReplicas")
                        ? "Metrics do not scale below minReplicas, the replicas of an open schedule, or 1."
                        : capitalize(limited.explanation()) + ".");
    }

    private static String formatReplicas(int replicas) {
        return replicas == 1 ? "1 replica" : replicas + " replicas";
    }

    private static String capitalize(String sentence) {
        return sentence.isEmpty() ? "" : Character.toUpperCase(sentence.charAt(0)) + sentence.substring(1);
    }
}
