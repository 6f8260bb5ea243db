package io.davit.model.text;

/** Thrown if a string cannot be parsed. The message is that of Go's parsers, which API responses quote. */
public final class UnreadableException extends Exception {

    private static final long serialVersionUID = 1;

    UnreadableException(String message) {
        super(message, null, false, false);
    }

    public String message() {
        return String.valueOf(getMessage());
    }
}
