package io.davit.webhook.review;

/** Thrown for a malformed review request. The message says what is missing or wrong. */
public final class BadReview extends RuntimeException {

    private static final long serialVersionUID = 1;

    public BadReview(String message) {
        super(message);
    }
}
