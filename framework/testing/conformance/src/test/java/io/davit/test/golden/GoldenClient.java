package io.davit.test.golden;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentLinkedDeque;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** A client for the server under test. */
final class GoldenClient {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final byte[] EMPTY_BODY = new byte[0];
    private static final String UNESCAPED_CHARACTERS = "/?&=%:,+;@!'*~$()[]-._";

    private final URI url;
    private final SSLContext sslContext;
    private final Map<String, String> tokensByUser;
    private final ConcurrentLinkedDeque<RawHttpConnection> idleConnections = new ConcurrentLinkedDeque<>();

    /**
     * @param sslContext trusts the server's certificate
     * @param tokensByUser bearer tokens by user name
     */
    GoldenClient(URI url, SSLContext sslContext, Map<String, String> tokensByUser) {
        this.url = url;
        this.sslContext = sslContext;
        this.tokensByUser = Map.copyOf(tokensByUser);
    }

    URI url() {
        return url;
    }

    String hostAndPort() {
        return url.getHost() + ":" + url.getPort();
    }

    String tokenFor(String user) {
        String token = tokensByUser.get(user);
        if (token == null) {
            throw new IllegalArgumentException("no token for user " + user);
        }
        return token;
    }

    /** Sends a request with an optional body, and reads the entire response. */
    RawResponse send(String method, String path, Map<String, List<String>> headers, byte @Nullable [] body, String user)
            throws IOException {
        RawHttpConnection idleConnection = idleConnections.poll();
        if (idleConnection != null) {
            try {
                return exchange(idleConnection, method, path, headers, body, user);
            } catch (SocketTimeoutException e) {
                idleConnection.close();
                throw e; // the request may have been executed
            } catch (IOException e) {
                idleConnection.close(); // The server may have closed an idle connection, so retry with a new one.
            }
        }
        return exchange(new RawHttpConnection(url, sslContext, TIMEOUT), method, path, headers, body, user);
    }

    private RawResponse exchange(
            RawHttpConnection connection,
            String method,
            String path,
            Map<String, List<String>> headers,
            byte @Nullable [] body,
            String user)
            throws IOException {
        connection.send(method, encodePath(path), requestHeaders(headers, user), body == null ? EMPTY_BODY : body);
        RawResponse response = connection.readResponse(method);
        if (connection.isReusable() && response.statusCode() != 101) {
            idleConnections.push(connection);
        } else {
            connection.close();
        }
        return response;
    }

    /** Opens a watch on its own connection. */
    BufferedWatch openWatch(String path, Map<String, List<String>> headers, String user) throws IOException {
        RawHttpConnection connection = new RawHttpConnection(url, sslContext, TIMEOUT);
        connection.send("GET", encodePath(path), requestHeaders(headers, user), EMPTY_BODY);
        return new BufferedWatch(connection);
    }

    private Map<String, List<String>> requestHeaders(Map<String, List<String>> overrides, String user) {
        Map<String, List<String>> all = new LinkedHashMap<>();
        all.put("User-Agent", List.of("golden"));
        all.put("Accept", List.of("application/json"));
        if (!user.equals("nobody")) {
            all.put("Authorization", List.of("Bearer " + tokenFor(user)));
        }
        overrides.forEach((name, values) -> {
            all.keySet().removeIf(name::equalsIgnoreCase);
            if (!values.isEmpty()) {
                all.put(name, values);
            }
        });
        return all;
    }

    /** Escapes characters that are invalid in a request line, and keeps existing escapes. */
    private static String encodePath(String path) {
        StringBuilder text = new StringBuilder();
        for (byte b : path.getBytes(StandardCharsets.UTF_8)) {
            char c = (char) (b & 0xff);
            if (c < 128 && (Character.isLetterOrDigit(c) || UNESCAPED_CHARACTERS.indexOf(c) >= 0)) {
                text.append(c);
            } else {
                text.append(String.format("%%%02X", (int) c));
            }
        }
        return text.toString();
    }
}
