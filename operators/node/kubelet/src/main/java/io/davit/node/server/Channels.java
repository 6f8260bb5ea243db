package io.davit.node.server;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/** The streams of one process over one connection, by kubelets' names for them: stdin, stdout, stderr, error and resize. */
interface Channels extends AutoCloseable {

    /** What the client sends. */
    InputStream in(String name);

    /** What the client gets. */
    OutputStream out(String name);

    /** All is sent. Waits a moment for the client to read it, and to go first. */
    @Override
    void close() throws IOException;
}
