package io.davit.model.internal;

import java.nio.ByteBuffer;
import java.util.UUID;
import java.util.random.RandomGenerator;

/** Generates UUIDs from a given random source. */
public final class Uuids {

    private Uuids() {}

    /** Returns a UUID of version 4, as RFC 9562 defines it. */
    public static String random(RandomGenerator random) {
        ByteBuffer bytes = ByteBuffer.allocate(16);
        random.nextBytes(bytes.array());
        return new UUID((bytes.getLong() & ~0xf000L) | 0x4000L, (bytes.getLong() >>> 2) | Long.MIN_VALUE).toString();
    }
}
