package io.davit.storage.etcd;

import com.google.protobuf.ByteString;
import io.davit.storage.KeyOrder;
import io.davit.storage.StoreException;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Maps store keys to etcd keys by replacing {@code storePrefix} with {@code etcdPrefix}.
 *
 * <p>The etcd key that equals {@code etcdPrefix} is a marker and holds no object. It is written only to advance the
 * revision.
 */
final class KeySpace {

    private static final Comparator<ByteString> BYTE_ORDER = ByteString.unsignedLexicographicalComparator();
    private static final ByteString ZERO_BYTE = ByteString.copyFrom(new byte[1]);

    private final String storePrefix;
    private final String etcdPrefix;
    private final ByteString prefixKey;
    private final int etcdPrefixLength;

    KeySpace(String storePrefix, String etcdPrefix) {
        this.storePrefix = storePrefix;
        this.etcdPrefix = etcdPrefix;
        this.prefixKey = ByteString.copyFromUtf8(etcdPrefix);
        this.etcdPrefixLength = prefixKey.size();
    }

    /** The keys from {@code rangeStart}, inclusive, to {@code rangeEnd}, exclusive. */
    record Range(ByteString rangeStart, ByteString rangeEnd) {

        boolean isEmpty() {
            return BYTE_ORDER.compare(rangeStart, rangeEnd) >= 0;
        }
    }

    ByteString prefixKey() {
        return prefixKey;
    }

    ByteString toEtcdKey(String key) {
        if (!key.startsWith(storePrefix)) {
            throw new StoreException(
                    "the etcd store accepts only keys that start with " + storePrefix + ", not " + key);
        }
        return ByteString.copyFromUtf8(etcdPrefix + key.substring(storePrefix.length()));
    }

    String toStoreKey(ByteString key) {
        return storePrefix + key.substring(etcdPrefixLength).toStringUtf8();
    }

    /** Returns the range of all store keys and the marker key. */
    Range fullRange() {
        return new Range(prefixKey, prefixEnd(prefixKey));
    }

    /** Returns the ranges outside the store. In etcd, a range end of one zero byte means unbounded. */
    List<Range> rangesOutsidePrefix() {
        return List.of(new Range(ZERO_BYTE, prefixKey), new Range(prefixEnd(prefixKey), ZERO_BYTE));
    }

    /**
     * @param after only keys greater than this one are included; null for all keys
     */
    Range rangeOf(String prefix, @Nullable String after) {
        ByteString first = storePrefix.startsWith(prefix) ? prefixKey : toEtcdKey(prefix);
        Range range = new Range(first.equals(prefixKey) ? prefixKey.concat(ZERO_BYTE) : first, prefixEnd(first));
        if (after == null) {
            return range;
        }
        if (!after.startsWith(storePrefix)) {
            return KeyOrder.BY_UTF8_BYTES.compare(after, storePrefix) < 0
                    ? range
                    : new Range(range.rangeEnd(), range.rangeEnd());
        }
        ByteString next = toEtcdKey(after).concat(ZERO_BYTE);
        return BYTE_ORDER.compare(next, range.rangeStart()) > 0 ? new Range(next, range.rangeEnd()) : range;
    }

    /* No byte of UTF-8 is 0xff, so the last one can always grow. */
    private static ByteString prefixEnd(ByteString prefix) {
        int last = prefix.size() - 1;
        return prefix.substring(0, last).concat(ByteString.copyFrom(new byte[] {(byte) (prefix.byteAt(last) + 1)}));
    }
}
