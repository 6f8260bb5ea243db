package io.davit.webhook.registration;

/** Thrown if the API server cannot reach the webhooks. */
public final class TrialFailure extends IllegalStateException {

    private static final long serialVersionUID = 1;

    TrialFailure(String message) {
        super(message);
    }
}
