package io.davit.webhook.server;

import java.nio.charset.StandardCharsets;

/**
 * A webhook response.
 *
 * @param status the HTTP status; anything but 200 triggers the {@code failurePolicy}
 */
public record WebhookResponse(int status, String contentType, byte[] body) {

    static final int HTTP_PAYLOAD_TOO_LARGE = 413;
    static final int HTTP_SERVICE_UNAVAILABLE = 503;
    static final int HTTP_GATEWAY_TIMEOUT = 504;

    private static final int HTTP_OK = 200;

    public static WebhookResponse json(byte[] body) {
        return new WebhookResponse(HTTP_OK, "application/json", body);
    }

    /** Returns a one-line plain text response, which the API server includes in its error message. */
    public static WebhookResponse text(int status, String line) {
        return new WebhookResponse(status, "text/plain; charset=utf-8", (line + "\n").getBytes(StandardCharsets.UTF_8));
    }
}
