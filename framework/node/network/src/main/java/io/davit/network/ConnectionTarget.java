package io.davit.network;

import io.davit.model.name.Ip;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The destination of a connection, as the user wrote it.
 *
 * @param scheme {@code http} or {@code https}; empty if it is not a URL
 * @param port a number or a name; may be empty if there is only one port
 */
record ConnectionTarget(String scheme, String host, String port, String path) {

    static ConnectionTarget parse(String text) {
        if (text.contains("://")) {
            return parseUrl(text);
        }
        if (text.startsWith("[") && text.contains("]")) {
            int end = text.indexOf(']');
            String rest = text.substring(end + 1);
            if (!rest.isEmpty() && !rest.startsWith(":")) {
                throw parseError(text);
            }
            return ofHostAndPort(text.substring(1, end), rest.isEmpty() ? "" : rest.substring(1), text);
        }
        int colon = text.indexOf(':');
        return colon < 0 || colon != text.lastIndexOf(':')
                ? ofHostAndPort(text, "", text)
                : ofHostAndPort(text.substring(0, colon), text.substring(colon + 1), text);
    }

    private static ConnectionTarget ofHostAndPort(String host, String port, String text) {
        if (host.isEmpty() || text.endsWith(":")) {
            throw parseError(text);
        }
        ConnectionTarget target = new ConnectionTarget("", host, port, "");
        if (target.portNumber() != null && (target.portNumber() < 1 || target.portNumber() > 65535)) {
            throw new ConnectionException("the port must be between 1 and 65535, not " + port);
        }
        return target;
    }

    private static ConnectionTarget parseUrl(String text) {
        try {
            URI uri = new URI(text);
            String scheme = Objects.requireNonNullElse(uri.getScheme(), "");
            if (uri.getHost() != null && (scheme.equals("http") || scheme.equals("https"))) {
                int port = uri.getPort() > 0 ? uri.getPort() : scheme.equals("http") ? 80 : 443;
                String path = uri.getPath() == null || uri.getPath().isEmpty() ? "/" : uri.getPath();
                return new ConnectionTarget(
                        scheme, uri.getHost().replaceAll("[\\[\\]]", ""), String.valueOf(port), path);
            }
        } catch (URISyntaxException e) {
            throw parseError(text);
        }
        throw parseError(text);
    }

    private static ConnectionException parseError(String text) {
        return new ConnectionException(
                "cannot read \"" + text
                        + "\": expected a target such as db:5432, 10.0.0.7:80, [fd00::7]:80, pod/web-0:80 or https://shop.example/cart");
    }

    boolean isUrl() {
        return !scheme.isEmpty();
    }

    @Nullable
    Ip ip() {
        return Ip.lenient(host);
    }

    /** Returns the port number, or null if the port is named or absent. */
    @Nullable
    Integer portNumber() {
        return port.matches("[0-9]{1,9}") ? Integer.valueOf(port) : null;
    }
}
