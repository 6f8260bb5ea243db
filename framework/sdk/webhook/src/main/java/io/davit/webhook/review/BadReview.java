package io.davit.webhook.review;

/** What was sent is no review that can be answered. The message says what is missing or wrong. */
public final class BadReview extends RuntimeException {

    private static final long serialVersionUID = 1;

    public BadReview(String message) {
        super(message);
    }
}
