package io.davit.policy;

/** Thrown if a mutation cannot be applied. */
public final class MutationException extends Exception {

    private static final long serialVersionUID = 1L;

    public MutationException(String why) {
        super(why, null, false, false);
    }

    public String why() {
        String why = getMessage();
        return why == null ? "" : why;
    }
}
