package io.davit.webhook.registration;

/** Thrown if the API server cannot reach the webhooks. */
public final class ConnectivityCheckException extends IllegalStateException {

    private static final long serialVersionUID = 1;

    ConnectivityCheckException(String message) {
        super(message);
    }
}
