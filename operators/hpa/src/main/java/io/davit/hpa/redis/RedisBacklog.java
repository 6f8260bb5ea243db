package io.davit.hpa.redis;

import io.davit.crds.autoscaling.Trigger;
import java.io.IOException;
import java.util.Optional;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.resps.StreamGroupInfo;

/**
 * The entries under a key that have yet to be processed.
 *
 * @param warning the reason why the count may be too high
 */
public record RedisBacklog(long entryCount, @Nullable String warning) {

    private static final int MAX_COUNTED_ENTRIES = 1000;

    /** Counts on the server, so that the operator never receives the entries. */
    private static final String COUNT_SCRIPT =
            "return #redis.call('XRANGE', KEYS[1], '(' .. ARGV[1], '+', 'COUNT', ARGV[2])";

    /** Reads the backlog without creating the key or the group. */
    public static RedisBacklog read(RedisConnection connection, Trigger.Redis trigger) throws IOException {
        String key = trigger.key();
        String group = trigger.consumerGroup();
        String type = connection.call(redis -> redis.type(key));
        if (type.equals("none")) {
            return new RedisBacklog(0, null); // Redis deletes a list with its last element
        }
        if (group == null) {
            return new RedisBacklog(readLength(connection, key, type), null);
        }
        if (!type.equals("stream")) {
            throw new IOException("key %s is not a stream: remove redis.consumerGroup".formatted(key));
        }
        return connection.call(redis -> readGroup(redis, key, group));
    }

    private static long readLength(RedisConnection connection, String key, String type) throws IOException {
        BiFunction<Jedis, String, Long> length = switch (type) {
            case "list" -> Jedis::llen;
            case "stream" -> Jedis::xlen;
            case "set" -> Jedis::scard;
            case "zset" -> Jedis::zcard;
            case "hash" -> Jedis::hlen;
            default -> throw new IOException("key %s is not a list, stream, set, sorted set or hash".formatted(key));
        };
        return connection.call(redis -> length.apply(redis, key));
    }

    private static RedisBacklog readGroup(Jedis redis, String key, String name) {
        for (StreamGroupInfo group : redis.xinfoGroups(key)) {
            if (group.getName().equals(name)) {
                RedisBacklog undelivered = readUndelivered(redis, key, group);
                return new RedisBacklog(group.getPending() + undelivered.entryCount, undelivered.warning);
            }
        }
        return new RedisBacklog(redis.xlen(key), "group %s does not exist, so the whole stream counts".formatted(name));
    }

    /** Redis reports no lag before version 7 or after some deletions, and may include trimmed entries in it. */
    private static RedisBacklog readUndelivered(Jedis redis, String key, StreamGroupInfo group) {
        if (group.getGroupInfo().get("lag") instanceof Long lag) {
            long count = lag == 0
                    ? 0
                    : countUndeliveredBelow(1, redis, key, group).orElseGet(() -> Math.min(lag, redis.xlen(key)));
            return new RedisBacklog(count, null);
        }
        return countUndeliveredBelow(MAX_COUNTED_ENTRIES, redis, key, group)
                .map(count -> new RedisBacklog(count, null))
                .orElseGet(() -> new RedisBacklog(
                        redis.xlen(key), "Redis does not know the group's lag, so the whole stream counts"));
    }

    /** Returns empty if the count reaches the limit, or if the server does not run the script. */
    private static Optional<Long> countUndeliveredBelow(int limit, Jedis redis, String key, StreamGroupInfo group) {
        try {
            return Optional.of((Long) redis.eval(
                            COUNT_SCRIPT, 1, key, group.getLastDeliveredId().toString(), Integer.toString(limit)))
                    .filter(count -> count < limit);
        } catch (JedisDataException e) {
            return Optional.empty();
        }
    }
}
