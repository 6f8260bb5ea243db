package io.davit.policy;

/** A policy or a binding has a configuration error, which an administrator has to correct. */
public final class MisconfiguredPolicyException extends Exception {

    private static final long serialVersionUID = 1L;

    public MisconfiguredPolicyException(String why) {
        super(why, null, false, false);
    }

    public String why() {
        String why = getMessage();
        return why == null ? "" : why;
    }
}
