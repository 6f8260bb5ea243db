package io.davit.locations.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.function.Consumer;

/** Splits a command's output into lines. Blank ones are dropped, and very long ones are truncated. */
final class LineSplitter {

    private static final int MAX_LINE_LENGTH = 1 << 15;

    private final Consumer<String> lineConsumer;
    private final ByteArrayOutputStream currentLine = new ByteArrayOutputStream();

    LineSplitter(Consumer<String> lineConsumer) {
        this.lineConsumer = lineConsumer;
    }

    void add(ByteBuffer bytes) {
        while (bytes.hasRemaining()) {
            byte next = bytes.get();
            if (next == '\n') {
                endLine();
            } else if (currentLine.size() < MAX_LINE_LENGTH) {
                currentLine.write(next);
            }
        }
    }

    void endLine() {
        String text = currentLine.toString(UTF_8);
        currentLine.reset();
        if (!text.isBlank()) {
            lineConsumer.accept(text);
        }
    }
}
