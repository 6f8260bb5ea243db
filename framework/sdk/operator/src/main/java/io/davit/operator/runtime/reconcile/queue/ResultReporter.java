package io.davit.operator.runtime.reconcile.queue;

import io.davit.operator.cache.Key;
import io.davit.operator.runtime.event.EventRecorder;
import io.davit.operator.runtime.explain.Explanation;
import io.davit.operator.runtime.explain.Explanation.Action;
import io.davit.operator.runtime.explain.Explanations;
import io.davit.operator.runtime.monitoring.ResourceMeters;
import io.davit.operator.runtime.reconcile.component.Component;
import io.davit.operator.runtime.reconcile.step.Annotations;
import io.davit.operator.runtime.status.Problem;
import io.davit.operator.runtime.status.Problem.Severity;
import io.davit.operator.runtime.status.StatusWriter;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Renders the result of a reconciliation as an explanation, a log line, Events and metrics. */
public record ResultReporter(
        String operatorName,
        Explanations explanations,
        EventRecorder events,
        StatusWriter<HasMetadata> statusWriter,
        ResourceMeters meters)
        implements Component {
    /** Users set the log level by this name, so it does not follow the class. */
    public static final String LOGGER_NAME = "io.davit.operator.runtime.reconcile.RunningOperator";

    private static final Logger LOG = LoggerFactory.getLogger(LOGGER_NAME);

    /** Calls that have returned their last results are not worth a log line. */
    void reportResync(HasMetadata resource, Explanation explanation) {
        explain(resource, explanation, true);
        if (LOG.isDebugEnabled()) {
            LOG.debug("{}: {}", explanation.resource(), summarize(explanation.actions()));
        }
    }

    private void explain(HasMetadata resource, Explanation explanation, boolean polled) {
        String key = Key.of(resource).toString();
        if (ReconcileEvents.isEnabledFor(resource)
                && !(polled
                        && explanation.actions().isEmpty()
                        && explanations
                                .find(key)
                                .filter(last -> last.waitingFor().equals(explanation.waitingFor()))
                                .isPresent())) {
            ReconcileEvents.record(events, operatorName, resource, explanation);
        }
        explanations.put(key, explanation);
        explanations
                .history()
                .add(
                        resource,
                        explanation.at(),
                        explanation.trigger(),
                        explanation.actions(),
                        explanation.waitingFor());
    }

    /** @param polled whether only a timer caused the reconciliation, which is then no news unless it has another result */
    void report(HasMetadata resource, Explanation explanation, List<Problem> warnings, boolean polled) {
        explain(resource, explanation, polled);
        count(resource, explanation.waitingFor());
        if (!explanation.actions().isEmpty()) {
            LOG.info("{}: {}", explanation.resource(), summarize(explanation.actions()));
        }
        // Without conditions, as for a built-in kind, only an Event can tell what a resource waits for.
        for (Problem problem : explanation.waitingFor()) {
            if (problem.severity() == Severity.WAITING && statusWriter.storesConditions()) {
                continue;
            }
            if (problem.fault()) {
                warn(resource, problem);
            } else {
                inform(resource, problem);
            }
        }
        if (!warnings.isEmpty() && (!statusWriter.storesConditions() || statusWriter.sharesReadiness(resource))) {
            warnings.forEach(warning -> inform(resource, warning));
        }
    }

    /** The many waits of a rollout must not use up the rate limit that a failure needs. */
    private void inform(HasMetadata resource, Problem problem) {
        events.recordApart(resource, operatorName, EventRecorder.Type.Normal, problem.reason(), problem.toString());
    }

    void count(HasMetadata resource, List<Problem> problems) {
        meters.record(resource, problems, Annotations.isPaused(resource));
    }

    void warn(HasMetadata resource, Problem problem) {
        events.record(resource, operatorName, EventRecorder.Type.Warning, problem.reason(), problem.toString());
    }

    @Override
    public void forget(Key resource) {
        explanations.remove(resource.toString());
        meters.forget(resource);
    }

    @Override
    public void close() {
        meters.close();
    }

    private static String summarize(List<Action> actions) {
        return actions.stream().map(Action::describe).collect(Collectors.joining(", "));
    }
}
