package io.davit.hpa.operator;

import io.davit.crds.autoscaling.Autoscaler;
import io.davit.hpa.autoscaler.AutoscalerDecision;
import io.davit.hpa.autoscaler.AutoscalerSpecs;
import io.davit.hpa.decision.Workload;
import io.davit.operator.Stalled;
import io.davit.operator.Waiting;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The status and conditions that result from one evaluation of an Autoscaler. */
record Evaluation(Autoscaler.Status status, List<Condition> conditions) {

    static final String ABLE_TO_SCALE_CONDITION = "AbleToScale";
    static final String SCALING_ACTIVE_CONDITION = "ScalingActive";
    static final String FALLBACK_CONDITION = "Fallback";
    static final String WORKLOAD_AVAILABLE_CONDITION = "WorkloadAvailable";
    static final String INVALID_SPEC_REASON = "InvalidSpec";
    static final String UNREADABLE_REASON = "Unreadable";
    static final String PAUSED_REASON = "ScalingPaused";
    static final String RECONCILIATION_PAUSED_REASON = "Paused";

    /** Lets a target or a metric appear, and a server restart, without failing a deployment. */
    private static final Duration STALL_DELAY = Duration.ofMinutes(1);

    static Condition condition(String type, boolean status, String reason, String message) {
        return new ConditionBuilder()
                .withType(type)
                .withStatus(status ? "True" : "False")
                .withReason(reason)
                .withMessage(message)
                .build();
    }

    /** Returns the conditions that follow from a decision, whether or not it is carried out. */
    static List<Condition> conditionsFor(
            Autoscaler autoscaler, AutoscalerDecision decision, List<Autoscaler.TriggerStatus> triggers) {
        if (AutoscalerSpecs.isPaused(autoscaler)) {
            return List.of(condition(SCALING_ACTIVE_CONDITION, false, PAUSED_REASON, decision.reason()));
        }
        List<Condition> conditions = new ArrayList<>();
        String failure = decision.failureMessage();
        String warnings = triggers.stream()
                .filter(each -> each.warning() != null)
                .map(each -> "; " + each.name() + ": " + each.warning())
                .collect(Collectors.joining());
        conditions.add(
                failure == null
                        ? condition(
                                SCALING_ACTIVE_CONDITION,
                                true,
                                "ValidMetricFound",
                                "the replica count was calculated" + warnings)
                        : condition(SCALING_ACTIVE_CONDITION, false, "FailedGetMetric", failure));
        String activity = decision.activeReason();
        if (activity != null) {
            conditions.add(condition("Active", true, "Activated", activity));
        } else if (decision.state().inactiveSince() != null) {
            conditions.add(condition(
                    "Active", false, "Inactive", "nothing is above its activation threshold, and no schedule is open"));
        }
        if (decision.scaleDownBlocker() != null) {
            conditions.add(condition(
                    "ScalingLimited",
                    true,
                    "PodsWithoutMetrics",
                    "the workload is not scaled down while " + decision.scaleDownBlocker()));
        } else if (decision.hpaDecision() != null && decision.replicas() > 0) {
            decision.hpaDecision().conditions().stream()
                    .filter(each -> each.type().equals("ScalingLimited"))
                    .forEach(each ->
                            conditions.add(condition(each.type(), each.status(), each.reason(), each.message())));
        }
        if (decision.isFallback()) {
            conditions.add(
                    condition(FALLBACK_CONDITION, true, "MetricsFailing", "the fallback applies while metrics fail"));
        }
        return conditions;
    }

    /**
     * Adds the condition {@code WorkloadAvailable}, unless the workload is known to be idle and may be at zero.
     *
     * @param workload null if it could not be read
     */
    Evaluation withAvailability(@Nullable Workload workload, boolean mayBeAtZero) {
        Condition available;
        if (workload == null) {
            available = condition(
                    WORKLOAD_AVAILABLE_CONDITION,
                    false,
                    "TargetUnknown",
                    "work may be waiting, and no pod is known to be ready");
        } else if (workload.hasReadyPod()) {
            available = condition(WORKLOAD_AVAILABLE_CONDITION, true, "PodsReady", "the workload has a ready pod");
        } else if (mayBeAtZero && status.inactiveSince() != null) {
            return this;
        } else {
            available = condition(
                    WORKLOAD_AVAILABLE_CONDITION,
                    false,
                    "NoReadyPods",
                    "work may be waiting, but the workload has no ready pod");
        }
        return new Evaluation(
                status, Stream.concat(conditions.stream(), Stream.of(available)).toList());
    }

    boolean hasCondition(String type, boolean value) {
        return conditions.stream()
                .anyMatch(
                        each -> each.getType().equals(type) && each.getStatus().equals(value ? "True" : "False"));
    }

    /** Returns the condition that reports why the Autoscaler cannot do its job, if any. */
    Optional<Condition> findFailedCondition() {
        return conditions.stream()
                .filter(each -> Set.of(ABLE_TO_SCALE_CONDITION, SCALING_ACTIVE_CONDITION)
                        .contains(each.getType()))
                .filter(each ->
                        each.getStatus().equals("False") && !each.getReason().equals(PAUSED_REASON))
                .findFirst();
    }

    /** Returns whether the spec is unusable. */
    boolean hasUnusableSpec() {
        return findFailedCondition()
                .map(Condition::getReason)
                .filter(Set.of(INVALID_SPEC_REASON, UNREADABLE_REASON)::contains)
                .isPresent();
    }

    /** Returns whether something other than a pause keeps the Autoscaler from scaling its target. */
    boolean isUnableToScale() {
        return findFailedCondition()
                .filter(each -> each.getType().equals(ABLE_TO_SCALE_CONDITION)
                        && !each.getReason().equals(RECONCILIATION_PAUSED_REASON))
                .isPresent();
    }

    /** Returns whether the Autoscaler needs attention, because its spec is unusable or a failure has lasted. */
    boolean isStalled(@Nullable Instant unableToScaleSince, Instant now) {
        return hasUnusableSpec() || hasLasted(unableToScaleSince, now) || hasLasted(status.failingSince(), now);
    }

    private static boolean hasLasted(@Nullable Instant since, Instant now) {
        return since != null && !now.isBefore(since.plus(STALL_DELAY));
    }

    /** Returns the cause for the {@code Ready} condition. */
    Optional<RuntimeException> notReadyCause(boolean isStalled) {
        return findFailedCondition()
                .map(problem -> isStalled
                        ? new Stalled(problem.getReason(), problem.getMessage())
                        : new Waiting(problem.getReason(), problem.getMessage()));
    }
}
