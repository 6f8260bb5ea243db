package io.davit.kubelet.server;

import java.io.IOException;
import java.io.OutputStream;

/** An output stream that splits writes into messages of bounded size. */
final class ChunkedOutputStream extends OutputStream {

    private static final int LARGEST = 32 * 1024;

    private final Sender sender;

    /** Sends a byte array, which it may retain. */
    interface Sender {
        void send(byte[] piece) throws IOException;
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
            byte[] piece = new byte[Math.min(LARGEST, length - sent)];
            System.arraycopy(bytes, offset + sent, piece, 0, piece.length);
            sender.send(piece);
            sent += piece.length;
        }
    }
}
