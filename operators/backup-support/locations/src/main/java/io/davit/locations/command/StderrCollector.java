package io.davit.locations.command;

import java.nio.ByteBuffer;

/** Splits a command's standard error into lines, and keeps the last ones that are not warnings. */
final class StderrCollector {

    private static final int MAX_LENGTH = 2_000;

    private final RunningCommand.StderrInterpreter stderrInterpreter;
    private final LineSplitter lineSplitter = new LineSplitter(this::onLine);
    private final StringBuilder errors = new StringBuilder();

    StderrCollector(RunningCommand.StderrInterpreter stderrInterpreter) {
        this.stderrInterpreter = stderrInterpreter;
    }

    void add(ByteBuffer bytes) {
        lineSplitter.add(bytes);
    }

    /** Returns the error lines, once the command has exited. */
    String finish() {
        lineSplitter.endLine();
        return errors.toString().strip();
    }

    private void onLine(String line) {
        if (!stderrInterpreter.isWarning(line)) {
            errors.append(line).append('\n');
            errors.delete(0, Math.max(0, errors.length() - MAX_LENGTH));
        }
    }
}
