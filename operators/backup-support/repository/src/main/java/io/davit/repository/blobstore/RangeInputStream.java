package io.davit.repository.blobstore;

import io.davit.repository.transfer.BulkInputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;

/**
 * A range of a file, read from one response. If that ends early, the rest is requested in slices, which the store
 * retries. A lost connection is therefore never mistaken for a truncated file.
 */
final class RangeInputStream extends BulkInputStream {

    private static final int RETRY_SLICE_BYTES = 2 << 20;

    private final BlobStore store;
    private final String fileName;
    private final long endOffset;
    private final InputStream responseBody;
    private InputStream source;
    private long position;

    RangeInputStream(BlobStore store, String fileName, long from, int length, InputStream responseBody) {
        this.store = store;
        this.fileName = fileName;
        this.position = from;
        this.endOffset = from + length;
        this.responseBody = responseBody;
        this.source = responseBody;
    }

    @Override
    protected int readSome(byte[] into, int offset, int length) {
        if (position >= endOffset) {
            return -1;
        }
        int count = tryRead(into, offset, length);
        if (count < 0) {
            source = new ByteArrayInputStream(
                    store.read(fileName, position, (int) Math.min(RETRY_SLICE_BYTES, endOffset - position)));
            count = tryRead(into, offset, length);
        }
        position += Math.max(count, 0);
        return count;
    }

    private int tryRead(byte[] into, int offset, int length) {
        try {
            return source.read(into, offset, (int) Math.min(length, endOffset - position));
        } catch (IOException | RuntimeException e) {
            // If the failure persists, the next request reports it.
            return -1;
        }
    }

    @Override
    public void close() {
        try {
            responseBody.close();
        } catch (IOException | RuntimeException e) {
            // A broken connection does not affect what has been read.
        }
    }
}
