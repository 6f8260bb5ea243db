package io.davit.kinds.codec;

/** Stops reading at once: the value of a field with a JSON form of its own cannot be read. */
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
