package io.davit.hpa.redis;

import java.time.Duration;
import java.util.List;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.StreamEntryID;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.resps.StreamGroupInfo;

/**
 * Counts the entries of a stream that a consumer group has not acknowledged. The {@code lag} that Redis reports is only a
 * last resort, because it is wrong after a failover or a trim. Scripts do the counting, so the operator receives no entries.
 */
record GroupBacklog(Jedis redis, String key, StreamGroupInfo group) {

    /** Redis serves no other client while a script runs. */
    private static final int PAGE_SIZE = 1000;

    private static final int MAX_COUNTED_ENTRIES = 50_000;
    private static final Duration MAX_COUNTING_TIME = Duration.ofSeconds(2);

    /** Returns the number of entries in a page, and the ID of the last one. */
    private static final String PAGE_SCRIPT = """
            local page = redis.call('XRANGE', KEYS[1], ARGV[1], '+', 'COUNT', ARGV[2])
            return {#page, #page > 0 and page[#page][1] or ''}""";

    /** A trimmed entry stays pending, although no consumer can get it again. */
    private static final String PENDING_SCRIPT = """
            local first = redis.call('XRANGE', KEYS[1], '-', '+', 'COUNT', 1)[1]
            return first and #redis.call('XPENDING', KEYS[1], ARGV[1], first[1], '+', ARGV[2]) or 0""";

    RedisBacklog read() {
        try {
            return count();
        } catch (JedisDataException e) {
            return estimate(group.getPending(), 0, "the server does not allow EVAL");
        }
    }

    private RedisBacklog count() {
        long pending = countPending();
        long deadline = System.nanoTime() + MAX_COUNTING_TIME.toNanos();
        StreamEntryID last = group.getLastDeliveredId();
        long undelivered = 0;
        do {
            String next = last.getTime() + "-" + (last.getSequence() + 1);
            List<?> page = (List<?>) redis.eval(PAGE_SCRIPT, 1, key, next, Integer.toString(PAGE_SIZE));
            long size = (Long) page.getFirst();
            undelivered += size;
            if (size < PAGE_SIZE) {
                return new RedisBacklog(pending + undelivered, null);
            }
            last = new StreamEntryID((String) page.getLast());
        } while (undelivered < MAX_COUNTED_ENTRIES && System.nanoTime() - deadline < 0);
        return estimate(pending, undelivered, "there are too many entries to count");
    }

    private long countPending() {
        if (group.getPending() == 0) {
            return 0;
        }
        long existing = (Long) redis.eval(PENDING_SCRIPT, 1, key, group.getName(), Integer.toString(PAGE_SIZE));
        return existing < PAGE_SIZE ? existing : Math.min(group.getPending(), redis.xlen(key));
    }

    private RedisBacklog estimate(long pending, long minUndelivered, String cause) {
        long length = redis.xlen(key);
        return group.getGroupInfo().get("lag") instanceof Long lag && lag >= minUndelivered
                ? new RedisBacklog(
                        Math.min(pending + lag, length),
                        cause + ", so the value is Redis's lag, which a failover or a trim can inflate")
                : new RedisBacklog(
                        length, cause + ", and Redis does not know the group's lag, so the whole stream counts");
    }
}
