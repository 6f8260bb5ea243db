package io.davit.webhook.server;

import java.nio.charset.StandardCharsets;

/**
 * What the API server gets.
 *
 * @param status of HTTP; with another one than 200 the API server's {@code failurePolicy} decides
 */
public record Reply(int status, String type, byte[] body) {

    static final int TOO_LARGE = 413;
    static final int BUSY = 503;
    static final int TIMEOUT = 504;

    private static final int OK = 200;

    public static Reply json(byte[] body) {
        return new Reply(OK, "application/json", body);
    }

    /** One line for whoever reads the API server's message. */
    public static Reply text(int status, String line) {
        return new Reply(status, "text/plain; charset=utf-8", (line + "\n").getBytes(StandardCharsets.UTF_8));
    }
}
