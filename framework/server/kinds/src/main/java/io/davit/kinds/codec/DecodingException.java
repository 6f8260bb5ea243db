package io.davit.kinds.codec;

/** Aborts decoding if a value with a custom JSON format, such as a time or quantity, is invalid. */
final class DecodingException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final transient DecodingError error;

    DecodingException(DecodingError error) {
        super(error.message(), null, false, false);
        this.error = error;
    }

    DecodingException(String message) {
        this(new DecodingError.Malformed(message));
    }

    DecodingError error() {
        return error;
    }
}
