package io.davit.kubelet.simulation.shell;

import java.io.IOException;

/** A file error, with the C library's message. */
public final class FileException extends IOException {

    private static final long serialVersionUID = 1;

    static final String NO_SUCH_FILE = "No such file or directory";
    static final String READ_ONLY = "Read-only file system";
    static final String NO_SPACE = "No space left on device";
    static final String IS_DIRECTORY = "Is a directory";
    static final String NOT_DIRECTORY = "Not a directory";

    FileException(String message) {
        super(message);
    }

    /** Returns the message for users. */
    String displayMessage() {
        return String.valueOf(getMessage());
    }
}
