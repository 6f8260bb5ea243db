package io.davit.registry.webhook;

/** Thrown when a webhook is unreachable or returns an invalid response. The message is returned to the client. */
public final class WebhookCallException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    public WebhookCallException(String message) {
        super(message, null, false, false);
    }

    public String message() {
        String message = getMessage();
        return message == null ? "" : message;
    }
}
