package io.davit.node.server;

import io.netty.handler.codec.http.HttpResponseStatus;

/** Rejects a request with an HTTP error. */
final class Refusal extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final int code;

    private Refusal(HttpResponseStatus status, String message) {
        super(message, null, false, false);
        this.code = status.code();
    }

    int code() {
        return code;
    }

    static Refusal badRequest(String message) {
        return new Refusal(HttpResponseStatus.BAD_REQUEST, message);
    }

    static Refusal unauthorized() {
        return new Refusal(HttpResponseStatus.UNAUTHORIZED, "Unauthorized");
    }

    static Refusal forbidden(String message) {
        return new Refusal(HttpResponseStatus.FORBIDDEN, message);
    }

    static Refusal notFound(String message) {
        return new Refusal(HttpResponseStatus.NOT_FOUND, message);
    }

    static Refusal internal(String message) {
        return new Refusal(HttpResponseStatus.INTERNAL_SERVER_ERROR, message);
    }
}
