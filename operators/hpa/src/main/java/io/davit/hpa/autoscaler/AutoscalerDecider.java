package io.davit.hpa.autoscaler;

import io.davit.crds.autoscaling.Autoscaler;
import io.davit.hpa.autoscaler.AutoscalerSpecs.MetricInput;
import io.davit.hpa.decision.DesiredReplicas;
import io.davit.hpa.decision.HpaSettings;
import io.davit.hpa.decision.LimitedReplicas;
import io.davit.hpa.decision.MetricResult;
import io.davit.hpa.decision.Metrics;
import io.davit.hpa.decision.Proposal;
import io.davit.hpa.decision.Sample;
import io.davit.hpa.decision.ScalingBehavior;
import io.davit.hpa.decision.ScalingHistory;
import io.davit.hpa.decision.ScalingMode;
import io.davit.hpa.decision.Workload;
import io.davit.hpa.recording.LoadSeries;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscalerBehavior;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Makes one {@link AutoscalerDecision}. The HPA algorithm scales between one replica and the maximum; these rules add
 * schedules, scaling to and from zero, and the fallback.
 */
final class AutoscalerDecider {

    private final Autoscaler.Spec spec;
    private final Workload workload;
    private final AutoscalerState previousState;
    private final HpaSettings settings;
    private final HorizontalPodAutoscalerBehavior behavior;
    private final Instant now;
    private final int currentReplicas;
    private final List<MetricInput> inputs;
    private final List<String> adjustmentMessages = new ArrayList<>();
    private ScalingHistory history;
    private int replicas;
    private String reason = "";

    AutoscalerDecider(
            Autoscaler.Spec spec, Workload workload, AutoscalerState previousState, HpaSettings settings, Instant now) {
        this.spec = spec;
        this.previousState = previousState;
        this.history = previousState.failingSince() instanceof Instant since
                ? previousState.history().extendedBy(Duration.between(since, now), now)
                : previousState.history();
        this.settings = settings;
        this.behavior = Objects.requireNonNullElseGet(spec.behavior(), HorizontalPodAutoscalerBehavior::new);
        this.now = now;
        this.currentReplicas = workload.specReplicas();
        // A rollout's surge must not become the desired count, and only the metrics of pods need a selector.
        this.workload = new Workload(
                workload.namespace(), currentReplicas, currentReplicas, workload.selector(), workload.pods());
        this.inputs = AutoscalerSpecs.metricInputs(spec).stream()
                .filter(input -> currentReplicas > 0 || !input.isPerPod())
                .toList();
    }

    AutoscalerDecision decide(Metrics metrics) {
        boolean wasScaledUp = recordExternalScaling();
        Optional<Autoscaler.Schedule> window = AutoscalerSpecs.activeSchedule(spec, now);
        int required =
                Math.clamp(window.map(Autoscaler.Schedule::replicas).orElse(0), spec.minReplicas(), spec.maxReplicas());
        // Below its minimum, the HPA algorithm would not evaluate the metrics.
        int min = Math.max(1, Math.min(required, currentReplicas));
        DesiredReplicas measured = inputs.isEmpty() ? null : evaluateMetrics(metrics, min);
        List<MetricResult> results = measured == null ? List.of() : measured.metricResults();
        if (measured == null) {
            scaleDownTo(min);
        } else {
            replicas = measured.replicas();
            reason = measured.reason();
            history = measured.history();
        }
        String unmeasuredPods =
                measured == null ? null : measured.describeUnmeasuredPods().orElse(null);
        boolean isOverloaded = results.stream().anyMatch(AutoscalerDecider::exceedsTarget);
        preventScaleDownIf(unmeasuredPods != null, "Some pods have no metrics");
        preventScaleDownIf(isOverloaded, "A metric is above its target");
        if ((isOverloaded || results.stream().anyMatch(this::awaitsPods))
                && history.latestRecommendation() <= currentReplicas) {
            recordRecommendation(currentReplicas);
        }
        window.ifPresent(open -> raiseMinReplicas(
                required, "the schedule '%s' to '%s' requires %d".formatted(open.start(), open.end(), required)));
        if (replicas < required) {
            raiseMinReplicas(required, "minReplicas is " + required);
        }

        String activity = window.map(open -> "the schedule '%s' is open".formatted(open.start()))
                .or(metrics::activeReason)
                .or(() -> findActivationReason(results))
                .orElse(null);
        String failure = results.stream()
                .flatMap(result -> failureMessage(result).stream())
                .findFirst()
                .orElse(null);
        boolean hasCompleteMetrics = failure == null && unmeasuredPods == null && results.size() == inputs.size();
        Instant inactiveSince = activity == null && hasCompleteMetrics
                ? timestampOrNow(wasScaledUp ? null : previousState.inactiveSince())
                : null;
        if (required == 0) {
            applyActivation(activity, inactiveSince);
        }
        Instant failingSince = results.stream().anyMatch(this::isFallbackFailure)
                ? timestampOrNow(previousState.failingSince())
                : null;
        boolean isFallback = failingSince != null && applyFallback(failingSince);

        boolean couldScaleDown = replicas == currentReplicas
                && replicas > required
                && ((required == 0 && activity == null)
                        || (replicas > 1 && results.stream().allMatch(this::needsFewerReplicas)));
        return new AutoscalerDecision(
                currentReplicas,
                replicas,
                reason,
                measured,
                adjustmentMessages,
                activity,
                failure,
                couldScaleDown ? unmeasuredPods : null,
                isFallback,
                new AutoscalerState(
                        currentReplicas == 0 && replicas == 0 ? ScalingHistory.NONE : history,
                        inactiveSince,
                        failingSince,
                        currentReplicas));
    }

    /**
     * Adds scaling that the state does not record to the history, and returns whether it was a scale-up. It comes from a
     * user, or from an operator that crashed before it updated the status.
     */
    private boolean recordExternalScaling() {
        Integer expected = previousState.replicas();
        if (expected == null) {
            if (!inputs.isEmpty() || hasScaleDownBehavior()) {
                recordRecommendation(currentReplicas);
            }
        } else if (currentReplicas > expected && (expected == 0 || !spec.recommendOnly())) {
            adjustmentMessages.add(
                    "The workload was scaled up from %d: its stabilization window and cooldown period restart."
                            .formatted(expected));
            recordRecommendation(currentReplicas);
            return true;
        } else if (currentReplicas < expected) {
            history = history.withScaleEvent(currentReplicas - expected, now, behavior);
        }
        return false;
    }

    /** Unlike the default behavior, an explicit one also applies when a schedule, the fallback or the cooldown ends. */
    private boolean hasScaleDownBehavior() {
        return behavior.getScaleDown() != null;
    }

    private void recordRecommendation(int count) {
        history = history.withRecommendation(count, now, ScalingBehavior.recommendationRetention(behavior, settings));
    }

    private ScalingBehavior scalingBehavior() {
        return new ScalingBehavior(behavior, settings, history, now);
    }

    /** Takes the place of the HPA algorithm for an Autoscaler that has only schedules. */
    private void scaleDownTo(int min) {
        reason = "no schedule requires more";
        int stable = applyLimit(scalingBehavior().stabilize(currentReplicas, Math.min(currentReplicas, min)));
        replicas = Math.min(
                spec.maxReplicas(),
                applyLimit(scalingBehavior().applyLimits(currentReplicas, stable, min, spec.maxReplicas())));
        recordRecommendation(0);
    }

    private int applyLimit(LimitedReplicas limit) {
        if (limit.isLimited()) {
            adjustmentMessages.add("The scale-down stops at %d: %s.".formatted(limit.replicas(), limit.explanation()));
        }
        return limit.replicas();
    }

    private DesiredReplicas evaluateMetrics(Metrics metrics, int minReplicas) {
        return DesiredReplicas.of(
                AutoscalerSpecs.asHpa(spec, inputs, minReplicas),
                workload,
                metrics,
                history,
                settings,
                spec.safeMode() ? ScalingMode.SAFE : ScalingMode.STANDARD,
                true,
                now);
    }

    private Instant timestampOrNow(@Nullable Instant previous) {
        return previous == null ? now.truncatedTo(ChronoUnit.SECONDS) : previous;
    }

    /** Returns whether the metric would allow a scale-down if the pods without a value were like the others. */
    private boolean needsFewerReplicas(MetricResult result) {
        return result instanceof MetricResult.Proposed proposed
                && (proposed.proposal().replicas() < currentReplicas
                        || (!proposed.unmeasuredPods().isEmpty()
                                && proposed.proposal().ratio() * currentReplicas <= currentReplicas - 1));
    }

    /** The HPA algorithm multiplies the ratio by the ready pods, so it would scale down an overloaded workload. */
    private static boolean exceedsTarget(MetricResult result) {
        return result instanceof MetricResult.Proposed proposed
                && proposed.proposal().rule() != Proposal.Rule.CAPPED
                && proposed.proposal().ratio() > 1;
    }

    private void preventScaleDownIf(boolean condition, String cause) {
        if (condition && replicas < currentReplicas) {
            replicas = currentReplicas;
            adjustmentMessages.add(cause + ": no scale-down.");
        }
    }

    private void raiseMinReplicas(int minimum, String cause) {
        adjustmentMessages.add("The minimum is %d, because %s.".formatted(minimum, cause));
        if (hasScaleDownBehavior() && minimum >= history.latestRecommendation()) {
            recordRecommendation(minimum);
        }
        if (replicas <= minimum) {
            replicas = minimum;
            reason = minimum > currentReplicas ? cause : reason;
        }
    }

    private Optional<String> findActivationReason(List<MetricResult> results) {
        return IntStream.range(0, results.size())
                .filter(index -> results.get(index) instanceof MetricResult.Proposed proposed
                        && proposed.total() != null
                        && proposed.total().value().compareTo(inputs.get(index).activationThreshold()) > 0)
                .mapToObj(
                        index -> LoadSeries.metricId(results.get(index).spec()) + " is above its activation threshold")
                .findFirst();
    }

    private static Optional<String> failureMessage(MetricResult result) {
        return switch (result) {
            case MetricResult.Failed failed ->
                Optional.of(String.valueOf(failed.reason())
                        .replaceFirst("^unable to get external metric [^/]*/(\\S+)/nil", "$1"));
            case MetricResult.Proposed proposed ->
                Optional.ofNullable(proposed.total()).map(Sample::gap);
        };
    }

    /** Pods that are still starting have no metrics, and more of them would not help. */
    private boolean awaitsPods(MetricResult result) {
        return failureMessage(result).isPresent()
                && new MetricInput(result.spec(), BigDecimal.ZERO).isPerPod()
                && workload.warmedUpPodCount(now) == 0;
    }

    private boolean isFallbackFailure(MetricResult result) {
        return failureMessage(result).isPresent() && !awaitsPods(result);
    }

    private void applyActivation(@Nullable String activity, @Nullable Instant inactiveSince) {
        if (activity != null) {
            adjustmentMessages.add("The workload is active, because %s.".formatted(activity));
            replicas = Math.max(1, replicas);
            reason = currentReplicas == 0 ? activity : reason;
        } else if (currentReplicas == 0) {
            adjustmentMessages.add("Nothing is above its activation threshold: the workload stays at zero.");
            replicas = 0;
        } else if (inactiveSince != null) {
            Duration window = hasScaleDownBehavior() ? scalingBehavior().scaleDownWindow() : Duration.ZERO;
            boolean isWindowLonger = window.compareTo(spec.cooldownPeriod()) > 0;
            Duration left =
                    (isWindowLonger ? window : spec.cooldownPeriod()).minus(Duration.between(inactiveSince, now));
            adjustmentMessages.add("The workload has been inactive since %s: its %s %s."
                    .formatted(
                            inactiveSince,
                            isWindowLonger ? "stabilization window" : "cooldown period",
                            left.isPositive() ? "ends in " + left.toSeconds() + " s" : "has ended"));
            if (!left.isPositive()) {
                replicas = Math.min(
                        spec.maxReplicas(),
                        applyLimit(scalingBehavior().applyLimits(currentReplicas, 0, 0, spec.maxReplicas())));
                reason = "the workload has been inactive for its cooldown period";
            }
        }
    }

    private boolean applyFallback(Instant failingSince) {
        Autoscaler.Fallback fallback = spec.fallback();
        if (fallback == null) {
            return false;
        }
        Duration left = fallback.after().minus(Duration.between(failingSince, now));
        if (left.isPositive()) {
            adjustmentMessages.add("Metrics have been failing since %s: the fallback applies in %d s."
                    .formatted(failingSince, left.toSeconds()));
            return false;
        }
        raiseMinReplicas(Math.min(fallback.replicas(), spec.maxReplicas()), "the fallback applies while metrics fail");
        return true;
    }
}
