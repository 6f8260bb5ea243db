package io.davit.kubelet.server;

import io.netty.handler.codec.http.HttpResponseStatus;

/** Rejects a request with an HTTP error. */
final class HttpStatusException extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final int code;

    private HttpStatusException(HttpResponseStatus status, String message) {
        super(message, null, false, false);
        this.code = status.code();
    }

    int code() {
        return code;
    }

    static HttpStatusException badRequest(String message) {
        return new HttpStatusException(HttpResponseStatus.BAD_REQUEST, message);
    }

    static HttpStatusException unauthorized() {
        return new HttpStatusException(HttpResponseStatus.UNAUTHORIZED, "Unauthorized");
    }

    static HttpStatusException forbidden(String message) {
        return new HttpStatusException(HttpResponseStatus.FORBIDDEN, message);
    }

    static HttpStatusException notFound(String message) {
        return new HttpStatusException(HttpResponseStatus.NOT_FOUND, message);
    }

    static HttpStatusException internal(String message) {
        return new HttpStatusException(HttpResponseStatus.INTERNAL_SERVER_ERROR, message);
    }
}
