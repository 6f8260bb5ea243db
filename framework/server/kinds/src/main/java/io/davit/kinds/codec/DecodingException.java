package io.davit.kinds.codec;

/** Aborts decoding if a value with a custom JSON format, such as a time or quantity, is invalid. */
final class DecodingException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final transient DecodingError why;

    DecodingException(DecodingError why) {
        super(why.text(), null, false, false);
        this.why = why;
    }

    DecodingException(String malformed) {
        this(new DecodingError.Malformed(malformed));
    }

    DecodingError why() {
        return why;
    }
}
