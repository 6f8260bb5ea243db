package io.davit.hpa.autoscaler;

import io.davit.crds.autoscaling.Autoscaler;
import io.davit.hpa.autoscaler.AutoscalerSpecs.Input;
import io.davit.hpa.decision.DesiredReplicas;
import io.davit.hpa.decision.HpaSettings;
import io.davit.hpa.decision.MetricResult;
import io.davit.hpa.decision.Metrics;
import io.davit.hpa.decision.Mode;
import io.davit.hpa.decision.PodClassification;
import io.davit.hpa.decision.Sample;
import io.davit.hpa.decision.ScalingHistory;
import io.davit.hpa.decision.Workload;
import io.davit.hpa.recording.Load;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Makes one {@link AutoscalerDecision}. The HPA algorithm scales between one replica and the maximum; these rules add
 * schedules, scaling to and from zero, and the fallback.
 */
final class AutoscalerRules {

    private final Autoscaler.Spec spec;
    private final Workload workload;
    private final AutoscalerState before;
    private final Instant now;
    private final int current;
    private final List<Input> inputs;
    private final List<String> adjustments = new ArrayList<>();
    private int replicas;
    private String reason = "";

    AutoscalerRules(Autoscaler.Spec spec, Workload workload, AutoscalerState before, Instant now) {
        this.spec = spec;
        this.before = before;
        this.now = now;
        this.current = workload.specReplicas();
        // A rollout's surge must not become the desired count, and only the metrics of pods need a selector.
        this.workload = new Workload(workload.namespace(), current, current, workload.selector(), workload.pods());
        this.inputs = AutoscalerSpecs.inputs(spec).stream()
                .filter(input -> current > 0 || !input.isPerPod())
                .toList();
    }

    AutoscalerDecision decide(Metrics metrics, HpaSettings settings) {
        Optional<Autoscaler.Schedule> window = AutoscalerSpecs.orEmpty(spec.schedules()).stream()
                .filter(schedule -> ScheduleWindow.of(schedule).isOpen(now))
                .max(Comparator.comparingInt(Autoscaler.Schedule::replicas));
        int required =
                Math.clamp(window.map(Autoscaler.Schedule::replicas).orElse(0), spec.minReplicas(), spec.maxReplicas());
        DesiredReplicas measured = inputs.isEmpty() ? null : measure(metrics, settings, Math.max(1, required));
        List<MetricResult> results = measured == null ? List.of() : measured.answers();
        replicas = measured == null ? Math.max(Math.min(1, current), required) : measured.replicas();
        reason = measured == null ? "no schedule requires more" : measured.reason();
        holdForUnmeasuredPods(results);
        window.ifPresent(open ->
                raise(required, "the schedule '%s' to '%s' requires %d".formatted(open.start(), open.end(), required)));
        if (replicas < required) {
            raise(required, "minReplicas is " + required);
        }

        String activity = window.map(open -> "the schedule '%s' is open".formatted(open.start()))
                .or(() -> activity(results))
                .orElse(null);
        String failure = results.stream()
                .flatMap(result -> failure(result).stream())
                .findFirst()
                .orElse(null);
        boolean isKnown = failure == null && results.size() == inputs.size();
        Instant inactiveSince = activity == null && isKnown ? since(before.inactiveSince()) : null;
        if (required == 0) {
            applyActivation(activity, inactiveSince);
        }
        Instant failingSince = results.stream().anyMatch(this::countsForFallback) ? since(before.failingSince()) : null;
        boolean isFallback = failingSince != null && applyFallback(failingSince);

        ScalingHistory history = measured == null || replicas == 0 ? ScalingHistory.NONE : measured.history();
        return new AutoscalerDecision(
                current,
                replicas,
                reason,
                measured,
                adjustments,
                activity,
                failure,
                isFallback,
                new AutoscalerState(history, inactiveSince, failingSince));
    }

    private DesiredReplicas measure(Metrics metrics, HpaSettings settings, int minReplicas) {
        return DesiredReplicas.of(
                AutoscalerSpecs.asHpa(spec, inputs, minReplicas),
                workload,
                metrics,
                before.history(),
                settings,
                spec.safeMode() ? Mode.SAFE : Mode.USUAL,
                true,
                now);
    }

    private Instant since(@Nullable Instant earlier) {
        return earlier == null ? now.truncatedTo(ChronoUnit.SECONDS) : earlier;
    }

    private void holdForUnmeasuredPods(List<MetricResult> results) {
        if (replicas < current
                && results.stream()
                        .anyMatch(result -> result instanceof MetricResult.Asked asked
                                && asked.pods().containsValue(PodClassification.UNMEASURED))) {
            replicas = current;
            adjustments.add("Some pods have no metrics: no scale-down.");
        }
    }

    private void raise(int minimum, String cause) {
        adjustments.add("The minimum is %d, because %s.".formatted(minimum, cause));
        if (replicas <= minimum) {
            replicas = minimum;
            reason = minimum > current ? cause : reason;
        }
    }

    private Optional<String> activity(List<MetricResult> results) {
        return IntStream.range(0, results.size())
                .filter(index -> results.get(index) instanceof MetricResult.Asked asked
                        && asked.total() != null
                        && asked.total().milli() > inputs.get(index).threshold())
                .mapToObj(index -> Load.id(results.get(index).spec()) + " is above its activation threshold")
                .findFirst();
    }

    private static Optional<String> failure(MetricResult result) {
        return switch (result) {
            case MetricResult.Failed failed ->
                Optional.of(String.valueOf(failed.why())
                        .replaceFirst("^unable to get external metric [^/]*/(\\S+)/nil", "$1"));
            case MetricResult.Asked asked -> Optional.ofNullable(asked.total()).map(Sample::gap);
        };
    }

    /** Pods that are still starting have no metrics, and more of them would not help. */
    private boolean countsForFallback(MetricResult result) {
        return failure(result).isPresent()
                && (!new Input(result.spec(), 0).isPerPod()
                        || workload.pods().stream().anyMatch(Readiness::isPodReady));
    }

    private void applyActivation(@Nullable String activity, @Nullable Instant inactiveSince) {
        if (activity != null) {
            adjustments.add("The workload is active, because %s.".formatted(activity));
            replicas = Math.max(1, replicas);
            reason = current == 0 ? activity : reason;
        } else if (current == 0) {
            adjustments.add("Nothing is above its activation threshold: the workload stays at zero.");
            replicas = 0;
        } else if (inactiveSince != null && !isScaleDownDisabled()) {
            Duration left = spec.cooldownPeriod().minus(Duration.between(inactiveSince, now));
            adjustments.add("The workload has been inactive since %s: its cooldown period %s."
                    .formatted(inactiveSince, left.isPositive() ? "ends in " + left.toSeconds() + " s" : "has ended"));
            if (!left.isPositive()) {
                replicas = 0;
                reason = "the workload has been inactive for its cooldown period";
            }
        }
    }

    private boolean isScaleDownDisabled() {
        return spec.behavior() != null
                && spec.behavior().getScaleDown() != null
                && "Disabled".equals(spec.behavior().getScaleDown().getSelectPolicy());
    }

    private boolean applyFallback(Instant failingSince) {
        Autoscaler.Fallback fallback = spec.fallback();
        if (fallback == null) {
            return false;
        }
        Duration left = fallback.after().minus(Duration.between(failingSince, now));
        if (left.isPositive()) {
            adjustments.add("Metrics have been failing since %s: the fallback applies in %d s."
                    .formatted(failingSince, left.toSeconds()));
            return false;
        }
        raise(Math.min(fallback.replicas(), spec.maxReplicas()), "the fallback applies while metrics fail");
        return true;
    }
}
