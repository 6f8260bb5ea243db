package io.davit.registry.admission.podsecurity;

/**
 * A failed Pod Security check.
 *
 * @param reason a short summary without names
 * @param detail the offending containers and values
 */
record Violation(String reason, String detail) {

    @Override
    public String toString() {
        return reason + " (" + detail + ")";
    }
}
