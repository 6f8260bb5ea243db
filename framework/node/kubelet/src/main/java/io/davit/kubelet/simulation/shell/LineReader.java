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

    private static final int CTRL_C_KEY = 3;
    private static final int CTRL_D_KEY = 4;
    private static final int BACKSPACE_KEY = 8;
    private static final int ESCAPE_KEY = 27;
    private static final int DELETE_KEY = 127;
    private static final int MAX_LINE_LENGTH = 64 * 1024;

    private final InputStream in;
    private final OutputStream echoStream;

    LineReader(ExecStreams streams) {
        this.in = streams.in();
        this.echoStream = streams.tty() ? streams.out() : OutputStream.nullOutputStream();
    }

    /** Returns the next line without its terminator; null at the end of input. */
    @Nullable
    String readLine() throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        while (line.size() < MAX_LINE_LENGTH) {
            int key = in.read();
            if (key == '\r' || key == '\n') {
                echoStream.write('\n');
                return line.toString(StandardCharsets.UTF_8);
            }
            if (key < 0 || (key == CTRL_D_KEY && line.size() == 0)) {
                return line.size() == 0 ? null : line.toString(StandardCharsets.UTF_8);
            }
            handleKey(key, line);
        }
        return line.toString(StandardCharsets.UTF_8);
    }

    private void handleKey(int key, ByteArrayOutputStream line) throws IOException {
        switch (key) {
            case CTRL_C_KEY -> {
                line.reset();
                echoStream.write("^C\n".getBytes(StandardCharsets.US_ASCII));
            }
            case BACKSPACE_KEY, DELETE_KEY -> {
                byte[] before = line.toByteArray();
                if (before.length > 0) {
                    line.reset();
                    line.write(before, 0, before.length - 1);
                    echoStream.write("\b \b".getBytes(StandardCharsets.US_ASCII));
                }
            }
            case ESCAPE_KEY -> {
                // An arrow key: skip its two remaining bytes, because there is no history.
                in.read();
                in.read();
            }
            default -> {
                line.write(key);
                echoStream.write(key);
            }
        }
    }

    /** Wraps the streams to translate line endings for a terminal. */
    static ExecStreams withTerminalLineEndings(ExecStreams streams) {
        OutputStream out = withCrlfTranslation(streams.out());
        return new ExecStreams(streams.in(), out, out, true, streams.terminalSize());
    }

    /** Translates LF to CRLF, because a terminal needs an explicit carriage return. */
    private static OutputStream withCrlfTranslation(OutputStream out) {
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
