package io.davit.policy;

/** Thrown if a mutation cannot be applied. */
public final class MutationException extends Exception {

    private static final long serialVersionUID = 1L;

    public MutationException(String reason) {
        super(reason, null, false, false);
    }

    public String reason() {
        String reason = getMessage();
        return reason == null ? "" : reason;
    }
}
