package io.davit.operator.runtime.reconcile.queue;

import io.davit.operator.runtime.event.EventRecorder;
import io.davit.operator.runtime.explain.Explanation;
import io.davit.operator.runtime.reconcile.step.Annotations;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.ArrayList;
import java.util.List;

/**
 * Records reconciliations as Events for resources that opt in with an annotation, so that kubectl and the console can
 * show them wherever the operator runs.
 */
final class ReconcileEvents {

    private static final String EXPLAIN_ANNOTATION = "davit.io/explain";
    private static final String EVENT_REASON = "Reconciled";

    private ReconcileEvents() {}

    static boolean isEnabledFor(HasMetadata resource) {
        return Annotations.isTrue(resource, EXPLAIN_ANNOTATION);
    }

    /** Reconciliations that write have a rate limit of their own for each generation, which polling cannot exhaust. */
    static void record(EventRecorder events, String operator, HasMetadata resource, Explanation explanation) {
        boolean idle = explanation.actions().isEmpty();
        String limitKey = resource.getMetadata().getUid() + "/" + EVENT_REASON
                + (idle ? "" : "/" + resource.getMetadata().getGeneration());
        events.recordWithLimit(
                limitKey, resource, operator, EventRecorder.Type.Normal, EVENT_REASON, formatMessage(explanation));
    }

    /** Formats an explanation with one fact per line. Differences are shown as field paths, never as values. */
    static String formatMessage(Explanation explanation) {
        List<String> lines = new ArrayList<>(List.of("Trigger: " + explanation.trigger()));
        for (Explanation.Action action : explanation.actions()) {
            if (!action.fields().isEmpty()) {
                lines.add("Difference: " + action.object() + " in " + String.join(", ", action.fields()));
            }
            lines.add("Decision: " + action.method() + " " + action.verb() + " " + action.object());
        }
        if (explanation.actions().isEmpty()) {
            lines.add("Decision: nothing to write");
        }
        explanation.waitingFor().forEach(problem -> lines.add("Waiting for: " + problem));
        return String.join("\n", lines);
    }
}
