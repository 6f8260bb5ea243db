package io.davit.kinds.codec;

/** Aborts decoding if a value with a custom JSON format, such as a time or quantity, is invalid. */
final class DecodingException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final transient DecodingError reason;

    DecodingException(DecodingError reason) {
        super(reason.message(), null, false, false);
        this.reason = reason;
    }

    DecodingException(String malformed) {
        this(new DecodingError.Malformed(malformed));
    }

    DecodingError reason() {
        return reason;
    }
}
