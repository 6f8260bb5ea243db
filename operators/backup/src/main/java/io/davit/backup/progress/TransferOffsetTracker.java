package io.davit.backup.progress;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.function.LongConsumer;

/** Follows how far one transfer has come. If it starts again, no byte is counted twice. */
public final class TransferOffsetTracker implements LongConsumer {

    private final LongConsumer onAdvance;
    private long maxPosition;

    /** @param onAdvance receives the number of additional bytes */
    public TransferOffsetTracker(LongConsumer onAdvance) {
        this.onAdvance = onAdvance;
    }

    @Override
    public void accept(long position) {
        if (position > maxPosition) {
            onAdvance.accept(position - maxPosition);
            maxPosition = position;
        }
    }

    public long position() {
        return maxPosition;
    }

    /** Returns a stream that reports its position. */
    public InputStream countingStream(InputStream data) {
        return new FilterInputStream(data) {
            private long position;

            @Override
            public int read() throws IOException {
                byte[] one = new byte[1];
                return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
            }

            @Override
            public int read(byte[] into, int offset, int length) throws IOException {
                int count = in.read(into, offset, length);
                position += Math.max(0, count);
                accept(position);
                return count;
            }
        };
    }
}
