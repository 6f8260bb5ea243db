package io.davit.hpa.redis;

import java.io.IOException;
import java.util.List;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.util.SafeEncoder;

/** Whether a Redis server has current data. A replica keeps serving what it had when it lost its primary. */
enum ReplicationState {
    PRIMARY,
    CONNECTED_REPLICA,
    DISCONNECTED_REPLICA,
    /** A replica that denies {@code INFO}. */
    UNVERIFIED_REPLICA,
    /** A proxy that supports neither {@code HELLO} nor {@code INFO}. */
    UNKNOWN;

    static ReplicationState read(RedisConnection connection) throws IOException {
        ReplicationState role;
        try {
            role = connection.call(ReplicationState::fromHello);
        } catch (IOException e) {
            if (e.getCause() instanceof JedisConnectionException lost && lost.getCause() == null) {
                connection.close(); // some proxies hang up on a command that they do not know
                return UNKNOWN;
            }
            throw e;
        }
        return role == PRIMARY ? role : connection.call(redis -> fromInfo(redis, role));
    }

    /** Unlike {@code INFO} and {@code ROLE}, this command needs no permission. */
    private static ReplicationState fromHello(Jedis redis) {
        try {
            List<?> fields = (List<?>) SafeEncoder.encodeObject(redis.sendCommand(Protocol.Command.HELLO, "2"));
            return fields.contains("master") ? PRIMARY : fields.contains("replica") ? UNVERIFIED_REPLICA : UNKNOWN;
        } catch (JedisDataException e) {
            return UNKNOWN;
        }
    }

    private static ReplicationState fromInfo(Jedis redis, ReplicationState otherwise) {
        try {
            List<String> fields = redis.info("replication").lines().toList();
            if (fields.contains("master_link_status:down")) {
                return DISCONNECTED_REPLICA;
            }
            return fields.contains("master_link_status:up")
                    ? CONNECTED_REPLICA
                    : fields.contains("role:master") ? PRIMARY : otherwise;
        } catch (JedisDataException e) {
            return otherwise;
        }
    }
}
