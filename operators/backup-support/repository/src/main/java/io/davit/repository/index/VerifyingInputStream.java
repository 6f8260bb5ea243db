package io.davit.repository.index;

import io.davit.repository.chunk.ContentHash;
import io.davit.repository.error.RepositoryException;
import io.davit.repository.error.RepositoryException.Reason;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.security.MessageDigest;

/** Streams the content of an entry, and fails at the end unless it matches the entry's size and hash. */
public final class VerifyingInputStream extends FilterInputStream {

    private final IndexEntry indexEntry;
    private final MessageDigest digest = ContentHash.newDigest();
    private boolean verified;

    public VerifyingInputStream(InputStream content, IndexEntry indexEntry) {
        super(content);
        this.indexEntry = indexEntry;
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] bytes, int from, int length) throws IOException {
        int read = in.read(bytes, from, length);
        if (read > 0) {
            ContentHash.updateDigest(digest, bytes, from, read);
        } else if (read < 0 && !verified) {
            if (!ContentHash.of(digest).equals(indexEntry.hash())) {
                throw new RepositoryException(
                        Reason.Damaged,
                        "the content of " + indexEntry.path()
                                + " is damaged: its hash does not match; take a new backup");
            }
            verified = true;
        }
        return read;
    }

    @Override
    public long skip(long count) throws IOException {
        return readNBytes(Math.clamp(count, 0, 1 << 16)).length;
    }

    @Override
    public boolean markSupported() {
        return false;
    }
}
