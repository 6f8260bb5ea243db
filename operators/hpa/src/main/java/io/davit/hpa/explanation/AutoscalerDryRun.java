package io.davit.hpa.explanation;

import io.davit.crds.autoscaling.Autoscaler;
import io.davit.crds.autoscaling.Autoscaler.TriggerStatus;
import io.davit.hpa.autoscaler.AutoscalerDecision;
import io.davit.hpa.autoscaler.AutoscalerSpecs;
import io.davit.hpa.autoscaler.AutoscalerState;
import io.davit.hpa.autoscaler.AutoscalerValidation;
import io.davit.hpa.autoscaler.TargetOwnership;
import io.davit.hpa.autoscaler.TriggerMetrics;
import io.davit.hpa.decision.DesiredReplicas;
import io.davit.hpa.decision.HpaSettings;
import io.davit.hpa.decision.Tolerances;
import io.davit.hpa.metrics.MetricsApiClient;
import io.davit.hpa.metrics.RestMapper;
import io.davit.hpa.scale.ScaleTarget;
import io.davit.operator.cache.Key;
import io.davit.operator.client.ClusterClient;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscaler;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Computes the decision that the operator would make now for an Autoscaler, without changing anything. The values of
 * triggers come from the status, because their endpoints and credentials are meant for the operator.
 */
public final class AutoscalerDryRun {

    private final ClusterClient api;
    private final HpaSettings settings;
    private final Instant now;

    public AutoscalerDryRun(ClusterClient api, HpaSettings settings, Instant now) {
        this.api = api;
        this.settings = settings;
        this.now = now;
    }

    /** Explains the current decision. */
    public String explain(Autoscaler autoscaler) {
        Autoscaler.Spec spec = autoscaler.getSpec();
        String subject = "Autoscaler %s scales %s %s"
                .formatted(
                        Key.of(autoscaler),
                        spec.scaleTargetRef().kind(),
                        spec.scaleTargetRef().name());
        List<String> errors = AutoscalerValidation.validate(spec);
        if (!errors.isEmpty()) {
            return "%s, but is invalid: %s%n".formatted(subject, String.join("; ", errors));
        }
        ScaleTarget target;
        try {
            target = ScaleTarget.read(api, TargetOwnership.scalePath(autoscaler));
        } catch (KubernetesClientException e) {
            return "%s, whose scale cannot be read: %s%n".formatted(subject, e.getMessage());
        }
        String namespace = autoscaler.getMetadata().getNamespace();
        Optional<String> conflicting = TargetOwnership.findConflictingOwner(
                autoscaler,
                api.list(HorizontalPodAutoscaler.class, namespace).toList(),
                api.list(Autoscaler.class, namespace).toList());
        if (conflicting.isPresent() && !spec.recommendOnly()) {
            return "%s, but changes nothing until the conflict is resolved.%nIn charge: %s.%n"
                    .formatted(subject, conflicting.get());
        }
        AutoscalerDecision decision = decide(autoscaler, target);
        String age = AutoscalerSpecs.triggers(spec).isEmpty() ? "" : " The values of triggers may be five minutes old.";
        return "%s, which has %d of %d to %d replicas.%s%n%s%nIn charge: %s.%n"
                .formatted(
                        subject,
                        target.replicas(),
                        spec.minReplicas(),
                        spec.maxReplicas(),
                        age,
                        Explanation.render(decision, Tolerances.of(spec.behavior(), settings), spec.recommendOnly()),
                        describeOwner(autoscaler, conflicting));
    }

    private static String describeOwner(Autoscaler autoscaler, Optional<String> conflicting) {
        if (autoscaler.getStatus() == null) {
            return "nothing, because the Davit HPA operator has not evaluated this Autoscaler";
        }
        return autoscaler.getSpec().recommendOnly()
                ? conflicting.orElse("nothing") + ", because this Autoscaler only recommends"
                : "the Davit HPA operator";
    }

    private AutoscalerDecision decide(Autoscaler autoscaler, ScaleTarget target) {
        Autoscaler.Spec spec = autoscaler.getSpec();
        if (AutoscalerSpecs.isPaused(autoscaler)) {
            return AutoscalerDecision.paused(spec, target.replicas());
        }
        List<TriggerStatus> reported = Optional.ofNullable(autoscaler.getStatus())
                .map(Autoscaler.Status::triggers)
                .orElse(List.of());
        List<TriggerStatus> values = AutoscalerSpecs.triggers(spec).stream()
                .map(trigger -> reported.stream()
                        .filter(each -> each.name().equals(trigger.name()))
                        .findFirst()
                        .orElseGet(
                                () -> new TriggerStatus(trigger.name(), null, "the operator has not reported a value")))
                .toList();
        return AutoscalerDecision.of(
                spec,
                target.toWorkload(selector ->
                        DecisionDryRun.listPods(api, autoscaler.getMetadata().getNamespace(), selector)),
                new TriggerMetrics(values, new MetricsApiClient(api, new RestMapper(api), () -> now), now),
                AutoscalerState.of(autoscaler.getStatus(), now),
                settings,
                now);
    }

    /** Returns the per-pod request for each utilization target, by {@linkplain Load#metricId metric}. */
    public Map<String, Long> podRequests(Autoscaler autoscaler) {
        DesiredReplicas measured = decide(autoscaler, ScaleTarget.read(api, TargetOwnership.scalePath(autoscaler)))
                .hpaDecision();
        return DecisionDryRun.podRequests(AutoscalerSpecs.asHpa(autoscaler.getSpec()), measured, now);
    }
}
