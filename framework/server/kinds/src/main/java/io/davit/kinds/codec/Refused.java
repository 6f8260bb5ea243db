package io.davit.kinds.codec;

/** Aborts decoding if a value with a custom JSON format, such as a time or quantity, is invalid. */
final class Refused extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final transient Unreadable why;

    Refused(Unreadable why) {
        super(why.text(), null, false, false);
        this.why = why;
    }

    Refused(String malformed) {
        this(new Unreadable.Malformed(malformed));
    }

    Unreadable why() {
        return why;
    }
}
