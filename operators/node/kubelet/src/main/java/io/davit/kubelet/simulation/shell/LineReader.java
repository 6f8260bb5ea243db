package io.davit.kubelet.simulation.shell;

import io.davit.kubelet.access.ExecStreams;
import java.io.ByteArrayOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** Reads lines from a terminal, with echo, or from a pipe. */
final class LineReader {

    private static final int INTERRUPT = 3;
    private static final int END_OF_TRANSMISSION = 4;
    private static final int BACKSPACE = 8;
    private static final int ESCAPE = 27;
    private static final int DELETE = 127;
    private static final int MAX_LENGTH = 64 * 1024;

    private final InputStream in;
    private final OutputStream echo;

    LineReader(ExecStreams streams) {
        this.in = streams.in();
        this.echo = streams.tty() ? streams.out() : OutputStream.nullOutputStream();
    }

    /** Returns the next line without its terminator; null at the end of input. */
    @Nullable
    String readLine() throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        while (line.size() < MAX_LENGTH) {
            int key = in.read();
            if (key == '\r' || key == '\n') {
                echo.write('\n');
                return line.toString(StandardCharsets.UTF_8);
            }
            if (key < 0 || (key == END_OF_TRANSMISSION && line.size() == 0)) {
                return line.size() == 0 ? null : line.toString(StandardCharsets.UTF_8);
            }
            handleKey(key, line);
        }
        return line.toString(StandardCharsets.UTF_8);
    }

    private void handleKey(int key, ByteArrayOutputStream line) throws IOException {
        switch (key) {
            case INTERRUPT -> {
                line.reset();
                echo.write("^C\n".getBytes(StandardCharsets.US_ASCII));
            }
            case BACKSPACE, DELETE -> {
                byte[] before = line.toByteArray();
                if (before.length > 0) {
                    line.reset();
                    line.write(before, 0, before.length - 1);
                    echo.write("\b \b".getBytes(StandardCharsets.US_ASCII));
                }
            }
            case ESCAPE -> {
                // An arrow key: skip its two remaining bytes, because there is no history.
                in.read();
                in.read();
            }
            default -> {
                line.write(key);
                echo.write(key);
            }
        }
    }

    /** Wraps the streams to translate line endings for a terminal. */
    static ExecStreams withTerminalLineEndings(ExecStreams streams) {
        OutputStream out = toTerminal(streams.out());
        return new ExecStreams(streams.in(), out, out, true, streams.terminalSize());
    }

    /** Translates LF to CRLF, because a terminal needs an explicit carriage return. */
    private static OutputStream toTerminal(OutputStream out) {
        return new FilterOutputStream(out) {
            @Override
            public void write(int single) throws IOException {
                write(new byte[] {(byte) single}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                ByteArrayOutputStream stream = new ByteArrayOutputStream(length + 16);
                for (int i = offset; i < offset + length; i++) {
                    if (bytes[i] == '\n') {
                        stream.write('\r');
                    }
                    stream.write(bytes[i]);
                }
                out.write(stream.toByteArray());
            }
        };
    }
}
