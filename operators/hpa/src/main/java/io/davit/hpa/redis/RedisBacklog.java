package io.davit.hpa.redis;

import io.davit.crds.autoscaling.Trigger;
import java.io.IOException;
import java.util.Objects;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.resps.StreamGroupInfo;

/**
 * The entries under a key that have yet to be processed.
 *
 * @param warning the reason why the count may be inexact
 * @param incompleteReason the reason why the count must not cause a scale-down
 */
public record RedisBacklog(
        long entryCount, @Nullable String warning, @Nullable String incompleteReason) {

    RedisBacklog(long entryCount, @Nullable String warning) {
        this(entryCount, warning, null);
    }

    /** Reads the backlog without creating the key or the group. */
    public static RedisBacklog read(RedisConnection connection, Trigger.Redis trigger) throws IOException {
        RedisBacklog backlog = count(connection, trigger);
        return switch (ReplicationState.read(connection)) {
            case PRIMARY, CONNECTED_REPLICA -> backlog;
            case DISCONNECTED_REPLICA ->
                throw new IOException("the server is a replica that has lost its primary: use the primary's address");
            case UNVERIFIED_REPLICA ->
                new RedisBacklog(
                        backlog.entryCount,
                        backlog.warning,
                        "the server is a replica that may have lost its primary: use the primary's address, or allow INFO");
            case UNKNOWN ->
                new RedisBacklog(
                        backlog.entryCount,
                        Objects.requireNonNullElse(backlog.warning, "the server does not say whether it is a replica"));
        };
    }

    private static RedisBacklog count(RedisConnection connection, Trigger.Redis trigger) throws IOException {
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
                return new GroupBacklog(redis, key, group).read();
            }
        }
        return new RedisBacklog(redis.xlen(key), "group %s does not exist, so the whole stream counts".formatted(name));
    }
}
