package io.davit.apiserver.audit;

/** What is wrong with the settings of the audit, in words for whoever has written them. */
public final class AuditException extends RuntimeException {

    private static final long serialVersionUID = 1;

    AuditException(String message) {
        super(message);
    }

    AuditException(String message, Throwable cause) {
        super(message, cause);
    }
}
