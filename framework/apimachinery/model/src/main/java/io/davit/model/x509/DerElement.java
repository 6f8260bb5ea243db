package io.davit.model.x509;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A tag with its content, in the Distinguished Encoding Rules. It spares a start the loading of BouncyCastle. Malformed
 * input causes an {@link IllegalArgumentException}.
 *
 * @see <a href="https://www.itu.int/rec/T-REC-X.690">X.690</a>
 */
public final class DerElement {

    public static final int OCTET_STRING = 0x04;
    public static final int SEQUENCE = 0x30;

    /** The tag {@code [0]} around another element. */
    public static final int EXPLICIT_0 = 0xa0;

    private static final int LONG_FORM = 0x80;
    private static final int MAX_LENGTH_BYTES = 3;

    private final byte[] encoded;
    private final int contentOffset;

    private DerElement(byte[] encoded, int contentOffset) {
        this.encoded = encoded;
        this.contentOffset = contentOffset;
    }

    /** Returns the element at the start of the bytes. */
    public static DerElement parse(byte[] bytes) {
        return read(ByteBuffer.wrap(bytes));
    }

    /** Returns an element whose content is the given elements. */
    public static DerElement of(int tag, List<DerElement> children) {
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        children.forEach(child -> content.writeBytes(child.encoded));
        int length = content.size();
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(tag);
        if (length < LONG_FORM) {
            out.write(length);
        } else {
            int lengthBytes = Integer.BYTES - Integer.numberOfLeadingZeros(length) / Byte.SIZE;
            out.write(LONG_FORM + lengthBytes);
            out.write(
                    ByteBuffer.allocate(Integer.BYTES).putInt(length).array(),
                    Integer.BYTES - lengthBytes,
                    lengthBytes);
        }
        int contentOffset = out.size();
        out.writeBytes(content.toByteArray());
        return new DerElement(out.toByteArray(), contentOffset);
    }

    public int tag() {
        return encoded[0] & 0xff;
    }

    /** Returns the bytes from which the element was parsed, including its tag and length. */
    public byte[] encoded() {
        return encoded.clone();
    }

    public List<DerElement> children() {
        ByteBuffer content = ByteBuffer.wrap(encoded).position(contentOffset);
        List<DerElement> children = new ArrayList<>();
        while (content.hasRemaining()) {
            children.add(read(content));
        }
        return List.copyOf(children);
    }

    /** Returns the child at the index, which must have the tag. */
    public DerElement child(int index, int tag) {
        List<DerElement> children = children();
        if (index >= children.size() || children.get(index).tag() != tag) {
            throw new IllegalArgumentException("DER element %d does not have the tag 0x%02x".formatted(index, tag));
        }
        return children.get(index);
    }

    /** Returns a copy in which the child at the index is replaced. */
    DerElement withChild(int index, DerElement child) {
        List<DerElement> children = new ArrayList<>(children());
        children.set(index, child);
        return of(tag(), children);
    }

    private static DerElement read(ByteBuffer in) {
        int start = in.position();
        requireRemaining(in, 2);
        int length = in.position(start + 1).get() & 0xff;
        if (length >= LONG_FORM) {
            int lengthBytes = length - LONG_FORM;
            if (lengthBytes == 0 || lengthBytes > MAX_LENGTH_BYTES) {
                throw new IllegalArgumentException("a DER element has an indefinite or excessive length");
            }
            requireRemaining(in, lengthBytes);
            length = 0;
            for (int i = 0; i < lengthBytes; i++) {
                length = (length << Byte.SIZE) | (in.get() & 0xff);
            }
        }
        requireRemaining(in, length);
        int contentOffset = in.position() - start;
        in.position(in.position() + length);
        return new DerElement(Arrays.copyOfRange(in.array(), start, in.position()), contentOffset);
    }

    private static void requireRemaining(ByteBuffer in, int bytes) {
        if (in.remaining() < bytes) {
            throw new IllegalArgumentException("a DER element is truncated");
        }
    }
}
