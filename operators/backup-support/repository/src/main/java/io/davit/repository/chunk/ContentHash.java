package io.davit.repository.chunk;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** A SHA-256 digest. */
public record ContentHash(long first, long second, long third, long fourth) {

    private static final int LENGTH = 32;
    private static final int PART = 16 << 10;

    public static ContentHash of(byte[] content, int length) {
        return of(content, 0, length);
    }

    public static ContentHash of(byte[] content, int from, int length) {
        MessageDigest digest = digest();
        update(digest, content, from, length);
        return of(digest);
    }

    /** In small parts, for the same reason as {@code FrameCipher}. */
    public static void update(MessageDigest digest, byte[] content, int from, int length) {
        for (int done = 0; done < length; done += PART) {
            digest.update(content, from + done, Math.min(PART, length - done));
        }
    }

    public static ContentHash of(MessageDigest digest) {
        ByteBuffer bytes = ByteBuffer.wrap(digest.digest());
        return new ContentHash(bytes.getLong(), bytes.getLong(), bytes.getLong(), bytes.getLong());
    }

    public static MessageDigest digest() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    public static ContentHash read(CodedInputStream in) throws IOException {
        ByteBuffer bytes = ByteBuffer.wrap(in.readRawBytes(LENGTH));
        return new ContentHash(bytes.getLong(), bytes.getLong(), bytes.getLong(), bytes.getLong());
    }

    public void write(CodedOutputStream out) throws IOException {
        out.writeRawBytes(bytes());
    }

    private byte[] bytes() {
        return ByteBuffer.allocate(LENGTH)
                .putLong(first)
                .putLong(second)
                .putLong(third)
                .putLong(fourth)
                .array();
    }

    /** Returns the digest in hexadecimal. */
    @Override
    public String toString() {
        return HexFormat.of().formatHex(bytes());
    }
}
