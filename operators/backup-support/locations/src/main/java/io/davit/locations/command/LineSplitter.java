package io.davit.locations.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.function.Consumer;

/** Splits a command's output into lines. Blank ones are dropped, and very long ones are truncated. */
final class LineSplitter {

    private static final int MAX_LINE_LENGTH = 1 << 15;

    private final Consumer<String> lines;
    private final ByteArrayOutputStream line = new ByteArrayOutputStream();

    LineSplitter(Consumer<String> lines) {
        this.lines = lines;
    }

    void add(ByteBuffer bytes) {
        while (bytes.hasRemaining()) {
            byte next = bytes.get();
            if (next == '\n') {
                endLine();
            } else if (line.size() < MAX_LINE_LENGTH) {
                line.write(next);
            }
        }
    }

    void endLine() {
        String text = line.toString(UTF_8);
        line.reset();
        if (!text.isBlank()) {
            lines.accept(text);
        }
    }
}
