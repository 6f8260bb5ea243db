package io.davit.admission.check;

/**
 * A policy violation, a validation error, or a gap in the check.
 *
 * @param policy empty unless a policy is the cause
 * @param rejected whether it fails the check; otherwise this is a warning
 * @param unchecked whether it reports that the document was not checked, or only in part
 */
public record Finding(String policy, boolean rejected, String message, boolean unchecked) {

    public Finding(String policy, boolean rejected, String message) {
        this(policy, rejected, message, false);
    }

    static Finding invalid(String message) {
        return new Finding("", true, message);
    }

    static Finding notChecked(String reason) {
        return new Finding("", false, "not checked: " + reason, true);
    }

    static Finding partlyChecked(String reason) {
        return new Finding("", false, "not fully checked: " + reason, true);
    }
}
