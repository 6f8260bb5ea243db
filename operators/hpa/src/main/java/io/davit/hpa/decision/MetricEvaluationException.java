package io.davit.hpa.decision;

/**
 * Signals that a metric cannot be evaluated. Carries the reason for the condition and the Event, a message, and a
 * summary to embed in longer messages.
 */
public final class MetricEvaluationException extends Exception {

    private static final long serialVersionUID = 1L;

    private final String reason;
    private final String summary;

    /**
     * @param summary starts with the metric that could not be retrieved
     */
    MetricEvaluationException(String reason, String message, String summary) {
        super(message);
        this.reason = reason;
        this.summary = summary;
    }

    String reason() {
        return reason;
    }

    String message() {
        return String.valueOf(getMessage());
    }

    String summary() {
        return summary + ": " + getMessage();
    }
}
