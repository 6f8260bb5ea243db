package io.davit.node.simulation.shell;

import java.io.IOException;

/** Why something cannot be done with a file, in a C library's words. */
public final class FileProblem extends IOException {

    private static final long serialVersionUID = 1;

    static final String MISSING = "No such file or directory";
    static final String READ_ONLY = "Read-only file system";
    static final String FULL = "No space left on device";
    static final String DIRECTORY = "Is a directory";
    static final String NOT_DIRECTORY = "Not a directory";

    FileProblem(String message) {
        super(message);
    }

    /** For people. */
    String text() {
        return String.valueOf(getMessage());
    }
}
