package io.davit.hpa.redis;

import io.davit.hpa.connection.ConnectionPool;
import io.davit.hpa.http.Endpoint;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.time.Duration;
import java.util.regex.Pattern;

/**
 * A database of a Redis server, with the credentials for it.
 *
 * @param username empty for the default user
 * @param password empty if the server requires none
 */
public record RedisServer(Endpoint endpoint, String username, String password)
        implements ConnectionPool.Route<RedisConnection> {

    private static final int DEFAULT_PORT = 6379;
    private static final Pattern URL_PATTERN =
            Pattern.compile("rediss?://([-A-Za-z0-9.]+|\\[[0-9A-Fa-f:]+])(:\\d{1,5})?(/\\d{0,9})?");

    /** @throws IllegalArgumentException if the string is not the URL of a database; the message contains no credentials */
    public static URI parseUrl(String text) {
        URI url = URL_PATTERN.matcher(text).matches() ? URI.create(text) : null;
        if (url == null || url.getHost() == null || url.getPort() > 0xffff) {
            throw new IllegalArgumentException(
                    "must be a URL without credentials, such as rediss://redis.example.com:6379/0");
        }
        return url;
    }

    int port() {
        return endpoint.url().getPort() < 0 ? DEFAULT_PORT : endpoint.url().getPort();
    }

    int database() {
        String path = endpoint.url().getPath();
        return path.length() > 1 ? Integer.parseInt(path.substring(1)) : 0;
    }

    @Override
    public RedisConnection open(InetAddress address, Duration timeout) throws IOException {
        return RedisConnection.open(this, address, timeout);
    }

    @Override
    public String toString() {
        return endpoint.toString();
    }
}
