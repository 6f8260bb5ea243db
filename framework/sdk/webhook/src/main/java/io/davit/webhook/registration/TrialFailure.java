package io.davit.webhook.registration;

/** The API server does not reach the webhooks. The message says why. */
public final class TrialFailure extends IllegalStateException {

    private static final long serialVersionUID = 1;

    TrialFailure(String message) {
        super(message);
    }
}
