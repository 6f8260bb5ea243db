package io.davit.repository.chunk;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** A SHA-256 digest. */
public record ContentHash(long word0, long word1, long word2, long word3) {

    private static final int LENGTH_BYTES = 32;
    private static final int SLICE_SIZE = 16 << 10;

    public static ContentHash of(byte[] content) {
        return of(content, content.length);
    }

    public static ContentHash of(byte[] content, int length) {
        return of(content, 0, length);
    }

    public static ContentHash of(byte[] content, int from, int length) {
        MessageDigest digest = newDigest();
        updateDigest(digest, content, from, length);
        return of(digest);
    }

    /** In small parts, for the same reason as {@code FrameCipher}. */
    public static void updateDigest(MessageDigest digest, byte[] content, int from, int length) {
        for (int done = 0; done < length; done += SLICE_SIZE) {
            digest.update(content, from + done, Math.min(SLICE_SIZE, length - done));
        }
    }

    public static ContentHash of(MessageDigest digest) {
        return read(ByteBuffer.wrap(digest.digest()));
    }

    public static MessageDigest newDigest() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    public static ContentHash read(CodedInputStream in) throws IOException {
        return read(ByteBuffer.wrap(in.readRawBytes(LENGTH_BYTES)));
    }

    /** Reads the next 32 bytes, whatever the buffer's byte order. */
    public static ContentHash read(ByteBuffer in) {
        ByteBuffer bytes = in.slice();
        in.position(in.position() + LENGTH_BYTES);
        return new ContentHash(bytes.getLong(), bytes.getLong(), bytes.getLong(), bytes.getLong());
    }

    /** @throws IllegalArgumentException unless the string has 64 hexadecimal digits */
    public static ContentHash parse(String hex) {
        if (hex.length() != 2 * LENGTH_BYTES) {
            throw new IllegalArgumentException("not a SHA-256 digest");
        }
        return read(ByteBuffer.wrap(HexFormat.of().parseHex(hex)));
    }

    public void write(CodedOutputStream out) throws IOException {
        out.writeRawBytes(bytes());
    }

    public byte[] bytes() {
        return ByteBuffer.allocate(LENGTH_BYTES)
                .putLong(word0)
                .putLong(word1)
                .putLong(word2)
                .putLong(word3)
                .array();
    }

    /** Returns the digest in hexadecimal. */
    @Override
    public String toString() {
        return HexFormat.of().formatHex(bytes());
    }
}
