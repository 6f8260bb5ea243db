package io.davit.locations.command;

import java.nio.ByteBuffer;

/** Splits a command's standard error into lines, and keeps the last ones that are not warnings. */
final class StandardError {

    private static final int MAX_LENGTH = 2_000;

    private final RunningCommand.Diagnostics diagnostics;
    private final LineSplitter lines = new LineSplitter(this::onLine);
    private final StringBuilder errors = new StringBuilder();

    StandardError(RunningCommand.Diagnostics diagnostics) {
        this.diagnostics = diagnostics;
    }

    void add(ByteBuffer bytes) {
        lines.add(bytes);
    }

    /** Returns the error lines, once the command has exited. */
    String finish() {
        lines.endLine();
        return errors.toString().strip();
    }

    private void onLine(String text) {
        if (!diagnostics.isWarning(text)) {
            errors.append(text).append('\n');
            errors.delete(0, Math.max(0, errors.length() - MAX_LENGTH));
        }
    }
}
