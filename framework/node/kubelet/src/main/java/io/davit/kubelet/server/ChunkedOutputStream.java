package io.davit.kubelet.server;

import java.io.IOException;
import java.io.OutputStream;

/** An output stream that splits writes into messages of bounded size. */
final class ChunkedOutputStream extends OutputStream {

    private static final int MAX_CHUNK_SIZE = 32 * 1024;

    private final Sender sender;

    /** Sends a byte array, which it may retain. */
    interface Sender {
        void send(byte[] chunk) throws IOException;
    }

    ChunkedOutputStream(Sender sender) {
        this.sender = sender;
    }

    @Override
    public void write(int single) throws IOException {
        sender.send(new byte[] {(byte) single});
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        for (int sent = 0; sent < length; ) {
            byte[] chunk = new byte[Math.min(MAX_CHUNK_SIZE, length - sent)];
            System.arraycopy(bytes, offset + sent, chunk, 0, chunk.length);
            sender.send(chunk);
            sent += chunk.length;
        }
    }
}
