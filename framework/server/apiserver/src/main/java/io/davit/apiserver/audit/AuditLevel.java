package io.davit.apiserver.audit;

/** The audit level. Each level includes everything in the previous ones. */
enum AuditLevel {
    NONE("None"),
    METADATA("Metadata"),
    REQUEST("Request"),
    REQUEST_RESPONSE("RequestResponse");

    private final String value;

    AuditLevel(String value) {
        this.value = value;
    }

    boolean includes(AuditLevel other) {
        return compareTo(other) >= 0;
    }

    /** Returns the name used in policies and events. */
    @Override
    public String toString() {
        return value;
    }
}
