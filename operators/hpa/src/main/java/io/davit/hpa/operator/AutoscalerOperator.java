package io.davit.hpa.operator;

import io.davit.crds.autoscaling.Autoscaler;
import io.davit.hpa.autoscaler.AutoscalerValidation;
import io.davit.hpa.decision.HpaSettings;
import io.davit.hpa.trigger.TriggerReader;
import io.davit.operator.Check;
import io.davit.operator.Events;
import io.davit.operator.External;
import io.davit.operator.Now;
import io.davit.operator.Operator;
import io.davit.operator.Progress;
import io.davit.operator.RbacRule;
import io.davit.operator.Reported;
import io.davit.operator.Stalled;
import io.davit.operator.Waiting;
import io.fabric8.kubernetes.api.model.Condition;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Evaluates each Autoscaler every 15 seconds and whenever it changes, and scales its target. */
@Operator
@RbacRule(
        apiGroups = "*",
        resources = "*/scale",
        verbs = {"get", "update"})
@RbacRule(resources = "secrets", verbs = "get")
public final class AutoscalerOperator {

    private static final Duration PERIOD = Duration.ofSeconds(15);

    private final AutoscalerEvaluator evaluator;

    public AutoscalerOperator(
            ClusterViews clusters, TriggerReader triggers, HpaSettings settings, MeterRegistry meters) {
        this.evaluator = new AutoscalerEvaluator(clusters, triggers, settings, meters);
    }

    @Check
    void valid(Autoscaler autoscaler) {
        List<String> errors = AutoscalerValidation.errors(autoscaler.getSpec());
        if (!errors.isEmpty()) {
            throw new Stalled("InvalidSpec", String.join("; ", errors));
        }
    }

    /** The {@code Progress} parameter runs this method in the background, so a slow endpoint does not hold a worker. */
    @External(every = "15s", keep = true)
    Evaluation evaluation(Autoscaler autoscaler, Now now, Events events, Progress<Evaluation> background) {
        return evaluator.evaluate(autoscaler, now.instant(), events);
    }

    @Reported
    Optional<Autoscaler.Status> status(Autoscaler autoscaler, Optional<Evaluation> evaluation) {
        return evaluation.map(Evaluation::status);
    }

    @Reported
    List<Condition> conditions(Autoscaler autoscaler, Optional<Evaluation> evaluation) {
        return evaluation.map(Evaluation::conditions).orElse(List.of());
    }

    /** Reports no condition of its own, but makes {@code Ready} false while the Autoscaler cannot do its job. */
    @Reported
    Optional<Condition> readiness(Autoscaler autoscaler, Evaluation evaluation) {
        evaluation.problem().ifPresent(problem -> {
            throw new Waiting(problem.getReason(), problem.getMessage()).retryAfter(PERIOD);
        });
        return Optional.empty();
    }
}
