package io.davit.operator.runtime.sharding;

import io.davit.operator.cache.Key;
import java.nio.charset.StandardCharsets;
import java.util.BitSet;
import java.util.stream.IntStream;
import java.util.zip.CRC32;

/** An immutable set of shards. A resource's shard depends only on its namespace and name. */
public final class Shards {

    /** Replicas of different releases run side by side, so a change to the count or the hash needs a new {@code holderIdentity}. */
    public static final int SHARD_COUNT = 256;

    static final Shards NONE = new Shards(new BitSet());
    static final Shards ALL = of(IntStream.range(0, SHARD_COUNT));

    private final BitSet bits;

    private Shards(BitSet bits) {
        this.bits = bits;
    }

    /** Returns the shard of a resource. */
    static int shardOf(Key resource) {
        CRC32 hash = new CRC32();
        hash.update(resource.toString().getBytes(StandardCharsets.UTF_8));
        return (int) (hash.getValue() % SHARD_COUNT);
    }

    static Shards of(IntStream shards) {
        return new Shards(shards.collect(BitSet::new, BitSet::set, BitSet::or));
    }

    /**
     * Parses the format of {@link #toString}.
     *
     * @throws IllegalArgumentException if the text has another format
     */
    static Shards parse(String text) {
        BitSet bits = new BitSet();
        for (String range : text.isEmpty() ? new String[0] : text.split(",", -1)) {
            int dash = range.indexOf('-');
            int first = Integer.parseInt(dash < 0 ? range : range.substring(0, dash));
            int last = Integer.parseInt(range.substring(dash + 1));
            if (first > last || last >= SHARD_COUNT) {
                throw new IllegalArgumentException(range + " is not a range of shards");
            }
            bits.set(first, last + 1);
        }
        return new Shards(bits);
    }

    boolean contains(Key resource) {
        return contains(shardOf(resource));
    }

    boolean contains(int shard) {
        return bits.get(shard);
    }

    int size() {
        return bits.cardinality();
    }

    boolean isEmpty() {
        return bits.isEmpty();
    }

    IntStream stream() {
        return bits.stream();
    }

    Shards plus(Shards other) {
        return of(IntStream.concat(stream(), other.stream()));
    }

    Shards minus(Shards other) {
        return of(stream().filter(shard -> !other.contains(shard)));
    }

    Shards intersect(Shards other) {
        return of(stream().filter(other::contains));
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Shards shards && bits.equals(shards.bits);
    }

    @Override
    public int hashCode() {
        return bits.hashCode();
    }

    /** Formats the set as ranges, such as {@code 0-84,170}. */
    @Override
    public String toString() {
        StringBuilder text = new StringBuilder();
        for (int first = bits.nextSetBit(0); first >= 0; first = bits.nextSetBit(bits.nextClearBit(first))) {
            int last = bits.nextClearBit(first) - 1;
            text.append(text.isEmpty() ? "" : ",").append(first).append(last > first ? "-" + last : "");
        }
        return text.toString();
    }
}
