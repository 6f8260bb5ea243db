package io.davit.storage.etcd;

import com.google.protobuf.ByteString;
import io.davit.storage.KeyOrder;
import io.davit.storage.StoreException;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Maps store keys to etcd keys by replacing the prefix {@code ours} with {@code theirs}.
 *
 * <p>The etcd key that equals {@code theirs} is a marker and holds no object. It is written only to advance the
 * revision.
 */
final class KeySpace {

    private static final Comparator<ByteString> BY_BYTES = ByteString.unsignedLexicographicalComparator();
    private static final ByteString ZERO = ByteString.copyFrom(new byte[1]);

    private final String ours;
    private final String theirs;
    private final ByteString mark;
    private final int length;

    KeySpace(String ours, String theirs) {
        this.ours = ours;
        this.theirs = theirs;
        this.mark = ByteString.copyFromUtf8(theirs);
        this.length = mark.size();
    }

    /** The keys from {@code begin}, inclusive, to {@code end}, exclusive. */
    record Range(ByteString begin, ByteString end) {

        boolean isEmpty() {
            return BY_BYTES.compare(begin, end) >= 0;
        }
    }

    ByteString mark() {
        return mark;
    }

    ByteString theirs(String key) {
        if (!key.startsWith(ours)) {
            throw new StoreException("the etcd store accepts only keys that start with " + ours + ", not " + key);
        }
        return ByteString.copyFromUtf8(theirs + key.substring(ours.length()));
    }

    String ours(ByteString key) {
        return ours + key.substring(length).toStringUtf8();
    }

    /** Returns the range of all store keys and the marker key. */
    Range all() {
        return new Range(mark, endOf(mark));
    }

    /** Returns the ranges outside the store. In etcd, a range end of one zero byte means unbounded. */
    List<Range> others() {
        return List.of(new Range(ZERO, mark), new Range(endOf(mark), ZERO));
    }

    /**
     * @param after only keys greater than this one are included; null for all keys
     */
    Range below(String prefix, @Nullable String after) {
        ByteString first = ours.startsWith(prefix) ? mark : theirs(prefix);
        Range range = new Range(first.equals(mark) ? mark.concat(ZERO) : first, endOf(first));
        if (after == null) {
            return range;
        }
        if (!after.startsWith(ours)) {
            return KeyOrder.BY_UTF8_BYTES.compare(after, ours) < 0 ? range : new Range(range.end(), range.end());
        }
        ByteString next = theirs(after).concat(ZERO);
        return BY_BYTES.compare(next, range.begin()) > 0 ? new Range(next, range.end()) : range;
    }

    /* No byte of UTF-8 is 0xff, so the last one can always grow. */
    private static ByteString endOf(ByteString prefix) {
        int last = prefix.size() - 1;
        return prefix.substring(0, last).concat(ByteString.copyFrom(new byte[] {(byte) (prefix.byteAt(last) + 1)}));
    }
}
