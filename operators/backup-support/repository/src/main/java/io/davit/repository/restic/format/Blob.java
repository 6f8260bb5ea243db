package io.davit.repository.restic.format;

import com.github.luben.zstd.Zstd;
import com.github.luben.zstd.ZstdException;
import com.github.luben.zstd.ZstdIOException;
import io.davit.repository.chunk.ContentHash;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.security.MessageDigest;

/**
 * A chunk of a file, or a directory listing, in a pack.
 *
 * @param isTree whether it is a directory listing
 * @param length its size in the pack
 * @param uncompressedLength zero if it is not compressed
 */
public record Blob(ContentHash id, boolean isTree, int offset, int length, int uncompressedLength) {

    /** The size of restic's largest chunks. Only trees can be larger, and those are decompressed as streams. */
    static final int MAX_CHUNK_SIZE = 8 << 20;

    /** Up to this size, decoding in memory is faster than setting up streams. */
    private static final int MAX_IN_MEMORY_SIZE = 128 << 10;

    public Blob {
        if (offset < 0
                || length < ResticKey.OVERHEAD_BYTES
                || uncompressedLength < 0
                || (!isTree && (uncompressedLength > MAX_CHUNK_SIZE || length > MAX_CHUNK_SIZE + MAX_CHUNK_SIZE / 8))) {
            throw new FormatException("blob " + id + " has an invalid size");
        }
    }

    /** Returns the size of the content. */
    public int size() {
        return uncompressedLength == 0 ? length - ResticKey.OVERHEAD_BYTES : uncompressedLength;
    }

    /** Returns the content of a chunk, after checking its hash. */
    public byte[] decode(ResticKey key, byte[] stored) {
        try {
            byte[] content = uncompressedLength == 0
                    ? key.decrypt(stored)
                    : Zstd.decompress(key.decrypt(stored), uncompressedLength);
            verifyContent(ContentHash.of(content), content.length);
            return content;
        } catch (ZstdException e) {
            throw new FormatException("blob " + id + " cannot be decompressed", e);
        }
    }

    /** Like {@link #decode}, for content of any size. */
    public InputStream open(ResticKey key, byte[] stored) {
        if (uncompressedLength <= MAX_CHUNK_SIZE) {
            return new ByteArrayInputStream(decode(key, stored));
        }
        byte[] compressed = key.decrypt(stored);
        try (InputStream content = JsonFiles.decompress(compressed, 0)) {
            verifyContent(content);
            return JsonFiles.decompress(compressed, 0);
        } catch (IOException e) {
            throw new FormatException("blob " + id + " cannot be decompressed", e);
        }
    }

    /** Reads the blob from a pack and checks it as {@link #decode} does, with bounded memory. */
    public void verify(ResticKey key, InputStream pack) throws IOException {
        if (Math.max(length, uncompressedLength) <= MAX_IN_MEMORY_SIZE) {
            decode(key, pack.readNBytes(length));
            return;
        }
        InputStream plain = key.decrypt(pack, length);
        try (InputStream content = uncompressedLength == 0 ? plain : JsonFiles.decompress(plain)) {
            verifyContent(content);
        } catch (ZstdIOException e) {
            throw new FormatException("blob " + id + " cannot be decompressed", e);
        }
    }

    private void verifyContent(InputStream content) throws IOException {
        MessageDigest digest = ContentHash.newDigest();
        byte[] buffer = new byte[1 << 14];
        long size = 0;
        for (int count; size <= size() && (count = content.read(buffer)) >= 0; size += count) {
            digest.update(buffer, 0, count);
        }
        verifyContent(ContentHash.of(digest), size);
    }

    private void verifyContent(ContentHash hash, long size) {
        if (!hash.equals(id) || size != size()) {
            throw new FormatException("blob " + id + " does not match its hash");
        }
    }
}
