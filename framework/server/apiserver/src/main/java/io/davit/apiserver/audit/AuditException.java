package io.davit.apiserver.audit;

/** Thrown when the audit configuration is invalid. The message is meant for the administrator. */
public final class AuditException extends RuntimeException {

    private static final long serialVersionUID = 1;

    AuditException(String message) {
        super(message);
    }

    AuditException(String message, Throwable cause) {
        super(message, cause);
    }
}
