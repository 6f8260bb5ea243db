package io.davit.node.access;

import java.io.InputStream;
import java.io.OutputStream;
import java.util.function.Supplier;

/**
 * The streams of a process whose user is far away.
 *
 * @param in empty if nobody types
 * @param err the same as {@code out} on a terminal
 * @param terminal whether a person sits there, whose keys come one by one
 * @param size of the terminal as it is now
 * @param input whether the client has asked for stdin
 */
public record Streams(
        InputStream in, OutputStream out, OutputStream err, boolean terminal, Supplier<Size> size, boolean input) {

    public Streams(InputStream in, OutputStream out, OutputStream err, boolean terminal, Supplier<Size> size) {
        this(in, out, err, terminal, size, true);
    }

    /** In characters. */
    public record Size(int width, int height) {

        public static final Size USUAL = new Size(80, 24);
    }
}
