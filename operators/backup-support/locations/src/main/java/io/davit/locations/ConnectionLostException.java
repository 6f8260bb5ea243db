package io.davit.locations;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Thrown when an exec session could not be opened, or ended without a result of its command. */
public final class ConnectionLostException extends IOException {

    private static final long serialVersionUID = 1;

    public ConnectionLostException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
