package io.davit.copies;

import org.jspecify.annotations.Nullable;

/** Why something cannot be backed up or restored. The message names the cause, and what helps. */
public final class BackupException extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final String reason;

    /** @param reason one word in CamelCase, as conditions have it */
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
