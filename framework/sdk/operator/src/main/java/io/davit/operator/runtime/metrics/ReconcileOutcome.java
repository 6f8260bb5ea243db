package io.davit.operator.runtime.metrics;

/** How a reconciliation ended, in the terms of controller-runtime. */
public enum ReconcileOutcome {
    SUCCESS("success"),
    /** It is repeated with backoff, although nothing has failed. */
    REQUEUE("requeue"),
    REQUEUE_AFTER("requeue_after"),
    ERROR("error"),
    /** It has failed, and a retry would not help. */
    TERMINAL_ERROR("error");

    private final String label;

    ReconcileOutcome(String label) {
        this.label = label;
    }

    String label() {
        return label;
    }

    public boolean isError() {
        return this == ERROR || this == TERMINAL_ERROR;
    }
}
