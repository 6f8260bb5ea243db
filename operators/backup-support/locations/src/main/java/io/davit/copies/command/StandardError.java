package io.davit.copies.command;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** Splits a command's standard error into lines, and keeps the last ones that are not warnings. */
final class StandardError {

    private static final int LONGEST_LINE = 1 << 15;
    private static final int KEPT = 2_000;

    private final RunningCommand.Diagnostics diagnostics;
    private final ByteArrayOutputStream line = new ByteArrayOutputStream();
    private final StringBuilder errors = new StringBuilder();

    StandardError(RunningCommand.Diagnostics diagnostics) {
        this.diagnostics = diagnostics;
    }

    void add(ByteBuffer bytes) {
        while (bytes.hasRemaining()) {
            byte next = bytes.get();
            if (next == '\n') {
                endLine();
            } else if (line.size() < LONGEST_LINE) {
                line.write(next);
            }
        }
    }

    /** Returns the error lines, once the command has exited. */
    String end() {
        endLine();
        return errors.toString().strip();
    }

    private void endLine() {
        String text = line.toString(StandardCharsets.UTF_8);
        line.reset();
        if (!text.isBlank() && !diagnostics.isWarning(text)) {
            errors.append(text).append('\n');
            errors.delete(0, Math.max(0, errors.length() - KEPT));
        }
    }
}
