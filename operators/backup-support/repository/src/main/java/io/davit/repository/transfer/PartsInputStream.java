package io.davit.repository.transfer;

import java.io.InputStream;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** A stream whose content is produced in parts, as it is read. */
public abstract class PartsInputStream extends InputStream {

    private ByteBuffer part = ByteBuffer.allocate(0);

    /** Returns the next part, which may be empty; null from the end on. */
    protected abstract byte @Nullable [] nextPart();

    @Override
    public final int read() {
        return fill() ? part.get() & 0xff : -1;
    }

    @Override
    public final int read(byte[] into, int offset, int length) {
        int done = 0;
        while (done < length && fill()) {
            int count = Math.min(length - done, part.remaining());
            part.get(into, offset + done, count);
            done += count;
        }
        return done == 0 && length > 0 ? -1 : done;
    }

    private boolean fill() {
        while (!part.hasRemaining()) {
            byte[] next = nextPart();
            if (next == null) {
                return false;
            }
            part = ByteBuffer.wrap(next);
        }
        return true;
    }
}
