package io.davit.hpa.redis;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.util.RedisInputStream;

/** Limits one reply. Jedis allocates whatever length a server announces, and tenants choose the servers. */
final class BoundedReply extends RedisInputStream {

    /** Enough for a stream with a thousand consumer groups. */
    private static final int MAX_BYTES = 256 << 10;

    private long announced;

    private BoundedReply(InputStream input) {
        super(input);
    }

    static BoundedReply of(InputStream input) {
        return new BoundedReply(new FilterInputStream(input) {
            private long received;

            @Override
            public int read(byte[] buffer, int offset, int length) throws IOException {
                requireWithinLimit(received);
                int read = super.read(buffer, offset, length);
                received += read;
                return read;
            }
        });
    }

    @Override
    public int readIntCrLf() {
        int length = super.readIntCrLf();
        announced += Math.abs((long) length);
        requireWithinLimit(announced);
        return length;
    }

    private static void requireWithinLimit(long size) {
        if (size > MAX_BYTES) {
            throw new JedisConnectionException("it is larger than 256 KiB");
        }
    }
}
