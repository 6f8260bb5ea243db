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

    private static final int SLICE_SIZE = 2 << 20;

    private final BlobStore store;
    private final String name;
    private final long end;
    private final InputStream response;
    private InputStream source;
    private long position;

    RangeInputStream(BlobStore store, String name, long from, int length, InputStream response) {
        this.store = store;
        this.name = name;
        this.position = from;
        this.end = from + length;
        this.response = response;
        this.source = response;
    }

    @Override
    protected int readSome(byte[] into, int offset, int length) {
        if (position >= end) {
            return -1;
        }
        int count = tryRead(into, offset, length);
        if (count < 0) {
            source = new ByteArrayInputStream(store.read(name, position, (int) Math.min(SLICE_SIZE, end - position)));
            count = tryRead(into, offset, length);
        }
        position += Math.max(count, 0);
        return count;
    }

    private int tryRead(byte[] into, int offset, int length) {
        try {
            return source.read(into, offset, (int) Math.min(length, end - position));
        } catch (IOException | RuntimeException e) {
            // If the failure persists, the next request reports it.
            return -1;
        }
    }

    @Override
    public void close() {
        try {
            response.close();
        } catch (IOException | RuntimeException e) {
            // A broken connection does not affect what has been read.
        }
    }
}
