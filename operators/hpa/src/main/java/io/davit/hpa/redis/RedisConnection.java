package io.davit.hpa.redis;

import io.davit.hpa.connection.ConnectionPool;
import io.davit.hpa.connection.TcpConnection;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.time.Duration;
import java.util.function.Function;
import redis.clients.jedis.Connection;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.PushConsumerChain;
import redis.clients.jedis.exceptions.JedisAccessControlException;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.exceptions.JedisRedirectionException;
import redis.clients.jedis.util.RedisInputStream;

/** An authenticated connection to Redis, for one command at a time. */
public final class RedisConnection implements ConnectionPool.Connection {

    private final TcpConnection transport = new TcpConnection();
    private final Jedis jedis = new Jedis(new Connection(transport::socket) {
        @Override
        protected Object protocolRead(RedisInputStream input, PushConsumerChain consumers) {
            return super.protocolRead(BoundedReply.of(input), consumers);
        }
    });

    private RedisConnection() {}

    static RedisConnection open(RedisServer server, InetAddress address, Duration timeout) throws IOException {
        RedisConnection connection = new RedisConnection();
        try {
            URI url = server.endpoint().url();
            connection.transport.connect(address, server.port(), timeout);
            if (url.getScheme().equals("rediss")) {
                connection.transport.startTls(url.getHost(), server.endpoint().tls(), "the scheme of the url");
            }
            if (!server.username().isEmpty()) {
                connection.call(redis -> redis.auth(server.username(), server.password()));
            } else if (!server.password().isEmpty()) {
                connection.call(redis -> redis.auth(server.password()));
            }
            if (server.database() != 0) {
                connection.call(redis -> redis.select(server.database()));
            }
            return connection;
        } catch (IOException | RuntimeException e) {
            connection.close();
            throw e;
        }
    }

    /** The messages quote only the code of an error, because its text may repeat a password. */
    <T> T call(Function<Jedis, T> commands) throws IOException {
        try {
            return commands.apply(jedis);
        } catch (JedisAccessControlException e) {
            throw new IOException(
                    "access is denied (%s): check the username, the password and the user's ACL"
                            .formatted(errorCode(e)),
                    e);
        } catch (JedisRedirectionException e) {
            throw new IOException("the key is on another node: Redis Cluster is not supported", e);
        } catch (JedisDataException e) {
            throw new IOException(
                    "the server rejected a command (%s): check its state, the database number and whether it takes a password"
                            .formatted(errorCode(e)),
                    e);
        } catch (JedisException | ClassCastException e) {
            throw new IOException("no valid reply (check the scheme and port of the url): " + e.getMessage(), e);
        } catch (StackOverflowError e) {
            throw new IOException("no valid reply: it is nested too deeply", e);
        }
    }

    private static String errorCode(JedisException error) {
        return String.valueOf(error.getMessage()).replaceFirst("(?s)[^A-Z].*", "");
    }

    @Override
    public void close() {
        transport.close();
    }
}
