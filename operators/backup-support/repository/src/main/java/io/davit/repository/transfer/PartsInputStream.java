package io.davit.repository.transfer;

import java.io.InputStream;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** A stream whose content is produced in parts, as it is read. */
public abstract class PartsInputStream extends InputStream {

    private ByteBuffer currentPart = ByteBuffer.allocate(0);

    /** Returns the next part, which may be empty; null from the end on. */
    protected abstract byte @Nullable [] nextPart();

    @Override
    public final int read() {
        return fill() ? currentPart.get() & 0xff : -1;
    }

    @Override
    public final int read(byte[] destination, int offset, int length) {
        int done = 0;
        while (done < length && fill()) {
            int count = Math.min(length - done, currentPart.remaining());
            currentPart.get(destination, offset + done, count);
            done += count;
        }
        return done == 0 && length > 0 ? -1 : done;
    }

    private boolean fill() {
        while (!currentPart.hasRemaining()) {
            byte[] next = nextPart();
            if (next == null) {
                return false;
            }
            currentPart = ByteBuffer.wrap(next);
        }
        return true;
    }
}
