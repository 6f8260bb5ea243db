package io.davit.operator.runtime.metrics;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Tags;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;

/** Counts the reconciliations of one controller by their outcome. Every series starts at zero, so that rates are right. */
public final class OutcomeMeters {

    private final Map<ReconcileOutcome, Counter> reconciliations = new EnumMap<>(ReconcileOutcome.class);
    private final Counter errors;
    private final Counter terminalErrors;

    public OutcomeMeters(String controller, Telemetry telemetry) {
        Tags tags = telemetry.tags().and("controller", controller);
        for (ReconcileOutcome outcome : ReconcileOutcome.values()) {
            reconciliations.put(
                    outcome,
                    Counter.builder("controller.runtime.reconcile")
                            .description("Reconciliations by result: success, error, requeue or requeue_after")
                            .tags(tags.and("result", outcome.label()))
                            .register(telemetry.meters()));
        }
        this.errors = Counter.builder("controller.runtime.reconcile.errors")
                .description("Reconciliations that failed")
                .tags(tags)
                .register(telemetry.meters());
        this.terminalErrors = Counter.builder("controller.runtime.terminal.reconcile.errors")
                .description("Reconciliations that failed in a way that a retry cannot solve")
                .tags(tags)
                .register(telemetry.meters());
    }

    public void record(ReconcileOutcome outcome) {
        Objects.requireNonNull(reconciliations.get(outcome)).increment();
        if (outcome.isError()) {
            errors.increment();
        }
        if (outcome == ReconcileOutcome.TERMINAL_ERROR) {
            terminalErrors.increment();
        }
    }
}
