package io.davit.kubelet.access;

import java.io.InputStream;
import java.io.OutputStream;
import java.util.function.Supplier;

/**
 * The standard streams of an exec or attach session.
 *
 * @param in empty if the client sends no input
 * @param err the same as {@code out} on a terminal
 * @param tty whether the session has a TTY
 * @param terminalSize the current terminal size
 * @param stdinRequested whether the client requested stdin
 */
public record ExecStreams(
        InputStream in,
        OutputStream out,
        OutputStream err,
        boolean tty,
        Supplier<TerminalSize> terminalSize,
        boolean stdinRequested) {

    public ExecStreams(
            InputStream in, OutputStream out, OutputStream err, boolean terminal, Supplier<TerminalSize> size) {
        this(in, out, err, terminal, size, true);
    }

    /** A terminal size in characters. */
    public record TerminalSize(int width, int height) {

        public static final TerminalSize DEFAULT = new TerminalSize(80, 24);
    }
}
