package io.davit.storage.embedded;

import io.davit.storage.Entry;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Encodes the multi-version key space as rows of one ordered byte map. This is format 1; any change needs a new format
 * number.
 *
 * <pre>
 * 'l' revision                        → kind, previous revision, create revision, key     one per write: the change log
 * 'm' name                            → number                                            the compacted revision
 * 'm' 'r'                             → any bytes                                         see {@link EmbeddedStore#remember}
 * 'v' key, 0 0, inverted revision     → kind, create revision, value                      one per write: the versions of a key
 * </pre>
 *
 * Numbers are 8 bytes, big-endian. In {@code v} rows, a zero byte in the key is escaped as 0 1, so that a key sorts
 * before every longer key, and the revision is inverted, so that a key's latest version sorts first.
 */
final class RowFormat {

    static final byte LOG_ROW = 'l';
    static final byte META_ROW = 'm';
    static final byte VERSION_ROW = 'v';

    static final byte ENTRY_TYPE_DELETE = 0;
    static final byte ENTRY_TYPE_PUT = 1;

    static final byte[] COMPACTED_REVISION_KEY = {META_ROW, 'c'};
    static final byte[] SWEPT_REVISION_KEY = {META_ROW, 's'};

    /** The row for {@link EmbeddedStore#remember}, whose value is not a number. */
    static final byte[] METADATA_KEY = {META_ROW, 'r'};

    private static final int REVISION_BYTES = Long.BYTES;
    private static final int TERMINATOR_BYTES = 2;
    private static final int HEADER_SIZE = 1 + REVISION_BYTES;

    private static final VarHandle LONG_VAR_HANDLE =
            MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

    private RowFormat() {}

    /** A change log entry. {@code previousRevision} is the key's previous revision, or 0 if the key did not exist. */
    record LogEntry(long revision, boolean present, long previousRevision, long createRevision, String key) {}

    /** @param entry null when it is a deletion */
    record Version(long revision, @Nullable Entry entry) {}

    // The log

    static byte[] logKey(long revision) {
        return ByteBuffer.allocate(1 + REVISION_BYTES)
                .put(LOG_ROW)
                .putLong(revision)
                .array();
    }

    static boolean isLogKey(byte[] row) {
        return row.length == 1 + REVISION_BYTES && row[0] == LOG_ROW;
    }

    static long logRevision(byte[] row) {
        return ByteBuffer.wrap(row).getLong(1);
    }

    /** Encodes a log value whose revisions are {@linkplain #setLogRevisions filled in} later. */
    static byte[] encodeLogValue(boolean present, String key) {
        byte[] name = toUtf8(key);
        return ByteBuffer.allocate(1 + 2 * REVISION_BYTES + name.length)
                .put(present ? ENTRY_TYPE_PUT : ENTRY_TYPE_DELETE)
                .position(1 + 2 * REVISION_BYTES)
                .put(name)
                .array();
    }

    static void setLogRevisions(byte[] logValue, long previous, long created) {
        LONG_VAR_HANDLE.set(logValue, 1, previous);
        LONG_VAR_HANDLE.set(logValue, 1 + REVISION_BYTES, created);
    }

    static LogEntry decodeLogEntry(byte[] row, byte[] value) {
        ByteBuffer in = ByteBuffer.wrap(value);
        boolean present = in.get() == ENTRY_TYPE_PUT;
        long previous = in.getLong();
        long created = in.getLong();
        String key = new String(value, in.position(), in.remaining(), StandardCharsets.UTF_8);
        return new LogEntry(logRevision(row), present, previous, created, key);
    }

    // The versions

    /** Returns the common prefix of the rows of all keys with this prefix. */
    static byte[] versionPrefix(String prefix) {
        byte[] key = toUtf8(prefix);
        byte[] row = new byte[1 + key.length + countZeroBytes(key)];
        row[0] = VERSION_ROW;
        escapeZeroBytes(key, row);
        return row;
    }

    /** Returns the row key of a version, which sorts after all newer versions and before all older ones. */
    static byte[] versionKey(String key, long revision) {
        byte[] start = versionPrefix(key);
        return ByteBuffer.allocate(start.length + TERMINATOR_BYTES + REVISION_BYTES)
                .put(start)
                .putShort((short) 0)
                .putLong(~revision)
                .array();
    }

    /** Returns the row key for the same key at another revision. */
    static byte[] versionKey(byte[] row, long revision) {
        byte[] other = row.clone();
        ByteBuffer.wrap(other).putLong(row.length - REVISION_BYTES, ~revision);
        return other;
    }

    /** Returns a row key that sorts after every version of the key, and before the next key. */
    static byte[] upperBoundOf(String key) {
        byte[] last = versionKey(key, 0);
        return Arrays.copyOf(last, last.length + 1);
    }

    /** Returns a row key that sorts after every version of this row's key, and before the next key. */
    static byte[] upperBoundOf(byte[] row) {
        return Arrays.copyOf(versionKey(row, 0), row.length + 1);
    }

    static long versionRevision(byte[] row) {
        return ~ByteBuffer.wrap(row).getLong(row.length - REVISION_BYTES);
    }

    static boolean hasSameKey(byte[] row, byte[] other) {
        return row.length == other.length
                && Arrays.equals(row, 0, row.length - REVISION_BYTES, other, 0, other.length - REVISION_BYTES);
    }

    static boolean startsWith(byte[] row, byte[] start) {
        return row.length >= start.length && Arrays.equals(row, 0, start.length, start, 0, start.length);
    }

    /** Encodes a version whose create revision is {@linkplain #setCreateRevision filled in} later. */
    static byte[] encodeVersionValue(byte @Nullable [] value) {
        if (value == null) {
            return new byte[] {ENTRY_TYPE_DELETE};
        }
        byte[] row = new byte[HEADER_SIZE + value.length];
        row[0] = ENTRY_TYPE_PUT;
        System.arraycopy(value, 0, row, HEADER_SIZE, value.length);
        return row;
    }

    static void setCreateRevision(byte[] versionValue, long created) {
        if (versionValue[0] == ENTRY_TYPE_PUT) {
            LONG_VAR_HANDLE.set(versionValue, 1, created);
        }
    }

    static void setRevision(byte[] versionKey, long revision) {
        LONG_VAR_HANDLE.set(versionKey, versionKey.length - REVISION_BYTES, ~revision);
    }

    static Version decodeVersion(byte[] row, byte[] value) {
        long revision = versionRevision(row);
        if (value[0] == ENTRY_TYPE_DELETE) {
            return new Version(revision, null);
        }
        long created = ByteBuffer.wrap(value).getLong(1);
        byte[] content = Arrays.copyOfRange(value, HEADER_SIZE, value.length);
        return new Version(revision, new Entry(decodeKey(row), content, created, revision));
    }

    static String decodeKey(byte[] row) {
        byte[] key = new byte[row.length - 1 - TERMINATOR_BYTES - REVISION_BYTES];
        int length = 0;
        for (int i = 1; i < row.length - TERMINATOR_BYTES - REVISION_BYTES; i++) {
            key[length++] = row[i];
            if (row[i] == 0) {
                i++;
            }
        }
        return new String(key, 0, length, StandardCharsets.UTF_8);
    }

    // Numbers

    static byte[] encodeLong(long value) {
        return ByteBuffer.allocate(REVISION_BYTES).putLong(value).array();
    }

    static long decodeLong(byte @Nullable [] value) {
        return value == null ? 0 : ByteBuffer.wrap(value).getLong();
    }

    private static byte[] toUtf8(String text) {
        return hasSurrogates(text) ? encodeUtf8Strictly(text) : text.getBytes(StandardCharsets.UTF_8);
    }

    private static boolean hasSurrogates(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (Character.isSurrogate(text.charAt(i))) {
                return true;
            }
        }
        return false;
    }

    /* The simple way would turn half a pair into a question mark, and so into another key. */
    private static byte[] encodeUtf8Strictly(String text) {
        try {
            ByteBuffer encoded = StandardCharsets.UTF_8.newEncoder().encode(CharBuffer.wrap(text));
            byte[] bytes = new byte[encoded.remaining()];
            encoded.get(bytes);
            return bytes;
        } catch (CharacterCodingException e) {
            throw new IllegalArgumentException("a key must be well-formed Unicode: " + text, e);
        }
    }

    private static int countZeroBytes(byte[] key) {
        int zeros = 0;
        for (byte b : key) {
            zeros += b == 0 ? 1 : 0;
        }
        return zeros;
    }

    private static void escapeZeroBytes(byte[] key, byte[] row) {
        int at = 1;
        for (byte b : key) {
            row[at++] = b;
            if (b == 0) {
                row[at++] = 1;
            }
        }
    }
}
