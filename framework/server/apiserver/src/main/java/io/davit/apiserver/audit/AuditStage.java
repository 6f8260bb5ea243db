package io.davit.apiserver.audit;

/** The stage of a request at which an audit event is generated. */
enum AuditStage {
    RECEIVED("RequestReceived"),
    /** Only for long-running requests, such as watches. */
    STARTED("ResponseStarted"),
    COMPLETE("ResponseComplete"),
    /** Replaces {@link #COMPLETE} after an unexpected server error. */
    PANIC("Panic");

    private final String value;

    AuditStage(String value) {
        this.value = value;
    }

    /** Returns the name used in policies and events. */
    @Override
    public String toString() {
        return value;
    }
}
