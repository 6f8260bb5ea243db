package io.davit.kubelet.server;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/**
 * The multiplexed streams of one exec or attach session, under kubelet's names: stdin, stdout, stderr, error and
 * resize.
 */
interface ExecChannels extends AutoCloseable {

    /** Returns a stream from the client. */
    InputStream inputStream(String name);

    /** Returns a stream to the client. */
    OutputStream outputStream(String name);

    /** Closes the connection, after briefly waiting for the client to read the output and disconnect first. */
    @Override
    void close() throws IOException;
}
