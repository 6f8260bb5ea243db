package io.davit.kubelet.simulation.shell;

import java.io.IOException;

/** A file error, with the C library's message. */
public final class FileException extends IOException {

    private static final long serialVersionUID = 1;

    static final String NO_SUCH_FILE_MESSAGE = "No such file or directory";
    static final String READ_ONLY_MESSAGE = "Read-only file system";
    static final String NO_SPACE_MESSAGE = "No space left on device";
    static final String IS_DIRECTORY_MESSAGE = "Is a directory";
    static final String NOT_DIRECTORY_MESSAGE = "Not a directory";

    FileException(String message) {
        super(message);
    }

    /** Returns the message for users. */
    String displayMessage() {
        return String.valueOf(getMessage());
    }
}
