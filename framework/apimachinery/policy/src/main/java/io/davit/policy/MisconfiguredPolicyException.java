package io.davit.policy;

/** Thrown if a policy or binding has a configuration error, which an administrator must correct. */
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
