package io.davit.cri.linux;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;

/** A failure on the node, with a message for its administrator. */
public final class NodeException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    public NodeException(String message) {
        super(message);
    }

    public NodeException(String message, Throwable cause) {
        super(message, cause);
    }

    /** Wraps an I/O error with context, because its own message is often only a file name. */
    public static NodeException of(String action, IOException cause) {
        String reason = switch (cause) {
            case NoSuchFileException _ -> ": no such file or directory";
            case AccessDeniedException _ -> ": permission denied";
            case FileAlreadyExistsException _ -> ": file exists";
            default -> "";
        };
        return new NodeException(action + ": " + cause.getMessage() + reason, cause);
    }
}
