package io.davit.locations;

import org.jspecify.annotations.Nullable;

/** Thrown when a backup or restore fails. The message states the cause and the remedy. */
public sealed class BackupException extends RuntimeException permits CapacityException {

    private static final long serialVersionUID = 1;

    private final String reason;

    /**
     * @param reason the condition reason, in CamelCase
     */
    public BackupException(String reason, String message, @Nullable Throwable cause) {
        super(message, cause);
        this.reason = reason;
    }

    public BackupException(String reason, String message) {
        this(reason, message, null);
    }

    public String reason() {
        return reason;
    }
}
