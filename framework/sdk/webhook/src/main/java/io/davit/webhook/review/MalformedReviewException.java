package io.davit.webhook.review;

/** Thrown for a malformed review request. The message says what is missing or wrong. */
public final class MalformedReviewException extends RuntimeException {

    private static final long serialVersionUID = 1;

    public MalformedReviewException(String message) {
        super(message);
    }
}
