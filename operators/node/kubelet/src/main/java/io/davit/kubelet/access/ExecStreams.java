package io.davit.kubelet.access;

import java.io.InputStream;
import java.io.OutputStream;
import java.util.function.Supplier;

/**
 * The standard streams of an exec or attach session.
 *
 * @param in empty if the client sends no input
 * @param err the same as {@code out} on a terminal
 * @param terminal whether the session has a TTY
 * @param size the current terminal size
 * @param input whether the client requested stdin
 */
public record ExecStreams(
        InputStream in, OutputStream out, OutputStream err, boolean terminal, Supplier<Size> size, boolean input) {

    public ExecStreams(InputStream in, OutputStream out, OutputStream err, boolean terminal, Supplier<Size> size) {
        this(in, out, err, terminal, size, true);
    }

    /** A terminal size in characters. */
    public record Size(int width, int height) {

        public static final Size DEFAULT = new Size(80, 24);
    }
}
