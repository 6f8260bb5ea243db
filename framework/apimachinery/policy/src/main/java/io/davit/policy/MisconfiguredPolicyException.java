package io.davit.policy;

/** Thrown if a policy or binding has a configuration error, which an administrator must correct. */
public final class MisconfiguredPolicyException extends Exception {

    private static final long serialVersionUID = 1L;

    public MisconfiguredPolicyException(String reason) {
        super(reason, null, false, false);
    }

    public String reason() {
        String reason = getMessage();
        return reason == null ? "" : reason;
    }
}
