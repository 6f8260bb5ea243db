package io.davit.hpa.replay;

import io.davit.crds.autoscaling.Autoscaler;
import io.davit.hpa.autoscaler.AutoscalerDecision;
import io.davit.hpa.autoscaler.AutoscalerSpecs;
import io.davit.hpa.autoscaler.AutoscalerState;
import io.davit.hpa.decision.DesiredReplicas;
import io.davit.hpa.decision.HpaSettings;
import io.davit.hpa.decision.Metrics;
import io.davit.hpa.decision.ScalingHistory;
import io.davit.hpa.decision.ScalingMode;
import io.davit.hpa.decision.Workload;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscalerSpec;
import java.time.Instant;

/** A simulated autoscaler, which keeps its state between decisions. */
interface Scaler {

    /** Returns the new replica count. */
    int scale(Workload workload, Metrics metrics, Instant now);

    static Scaler of(HorizontalPodAutoscalerSpec spec, ScalingMode mode, HpaSettings settings) {
        return new Scaler() {
            private ScalingHistory history = ScalingHistory.NONE;

            @Override
            public int scale(Workload workload, Metrics metrics, Instant now) {
                DesiredReplicas decision = DesiredReplicas.of(
                        spec, workload, metrics, history, settings, mode, workload.specReplicas() == 0, now);
                history = decision.changesReplicas()
                        ? decision.history()
                                .withScaleEvent(
                                        decision.replicas() - decision.currentReplicas(), now, spec.getBehavior())
                        : decision.history();
                return decision.replicas();
            }
        };
    }

    /** Simulates an Autoscaler as if it were neither paused nor limited to recommendations. */
    static Scaler of(Autoscaler.Spec spec, HpaSettings settings) {
        return new Scaler() {
            private AutoscalerState state = AutoscalerState.NONE;
            private Instant nextEvaluation = Instant.MIN;

            @Override
            public int scale(Workload workload, Metrics metrics, Instant now) {
                if (now.isBefore(nextEvaluation)) {
                    return workload.specReplicas();
                }
                nextEvaluation = AutoscalerSpecs.nextEvaluationTime(spec, now);
                AutoscalerDecision decision = AutoscalerDecision.of(spec, workload, metrics, state, settings, now);
                state = decision.changesReplicas() ? decision.stateAfterScaling(spec, now) : decision.state();
                return decision.replicas();
            }
        };
    }
}
