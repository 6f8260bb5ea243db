package io.davit.model.text;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A URL, parsed like Go's {@code net/url}: more lenient than RFC 3986 about characters, but strict about escapes, hosts
 * and ports.
 *
 * @param opaque the part after the scheme, if it is not a path
 * @param user the escaped user name and password; null if there is none
 * @param omitsHost whether the path directly follows the scheme, as in {@code file:/x}
 * @param host the host, including the port
 * @param path the unescaped path
 * @param rawPath the path as written
 * @param query the query as written; null if there is no question mark
 * @param fragment the unescaped fragment
 * @param rawFragment the fragment as written
 * @see <a href="https://pkg.go.dev/net/url#Parse">Go's url.Parse</a>
 */
public record Url(
        String scheme,
        String opaque,
        @Nullable String user,
        boolean omitsHost,
        String host,
        String path,
        String rawPath,
        @Nullable String query,
        String fragment,
        String rawFragment) {

    /** Parses a URL, which may be relative or empty. */
    public static Url parse(String text) throws UnreadableException {
        int hash = text.indexOf('#');
        String before = hash < 0 ? text : text.substring(0, hash);
        Url url = new UrlParser(before).parse(false);
        if (hash < 0) {
            return url;
        }
        String written = text.substring(hash + 1);
        String fragment;
        try {
            fragment = UrlEscapes.unescape(written, UrlEscapes.Part.FRAGMENT);
        } catch (UnreadableException e) {
            throw UrlParser.parseError(text, e.message());
        }
        return new Url(
                url.scheme,
                url.opaque,
                url.user,
                url.omitsHost,
                url.host,
                url.path,
                url.rawPath,
                url.query,
                fragment,
                written);
    }

    /**
     * Parses an absolute URL or an absolute path, like Go's {@code ParseRequestURI}. A number sign has no special
     * meaning.
     */
    public static Url parseRequest(String text) throws UnreadableException {
        return new UrlParser(text).parse(true);
    }

    /** Returns whether the string is a valid request URI. */
    public static boolean isRequest(String text) {
        try {
            parseRequest(text);
            return true;
        } catch (UnreadableException e) {
            return false;
        }
    }

    public String hostname() {
        int end = portSeparatorIndex();
        String name = end < 0 ? host : host.substring(0, end);
        return name.startsWith("[") && name.endsWith("]") ? name.substring(1, name.length() - 1) : name;
    }

    public String port() {
        int colon = portSeparatorIndex();
        return colon < 0 ? "" : host.substring(colon + 1);
    }

    private int portSeparatorIndex() {
        int colon = host.lastIndexOf(':');
        return colon >= 0 && UrlParser.isValidOptionalPort(host.substring(colon)) ? colon : -1;
    }

    public String escapedPath() {
        return UrlEscapes.isEscaped(rawPath)
                ? rawPath
                : path.equals("*") ? "*" : UrlEscapes.escape(path, UrlEscapes.Part.PATH);
    }

    /** Removes empty and dot segments from an unescaped path, like Go's {@code path.Join("/", path)}. */
    public static String cleanPath(String path) {
        List<String> segments = new ArrayList<>();
        for (String segment : path.split("/", -1)) {
            if (segment.equals("..")) {
                if (!segments.isEmpty()) {
                    segments.removeLast();
                }
            } else if (!segment.isEmpty() && !segment.equals(".")) {
                segments.add(segment);
            }
        }
        return "/" + String.join("/", segments);
    }

    /** Percent-encodes a path, except for its slashes. */
    public static String escapePath(String path) {
        return UrlEscapes.escape(path, UrlEscapes.Part.PATH);
    }

    /** Returns the query parameters in order, skipping malformed pairs. */
    public Map<String, List<String>> values() {
        Map<String, List<String>> values = new LinkedHashMap<>();
        for (String pair : (query == null ? "" : query).split("&", -1)) {
            if (pair.isEmpty() || pair.indexOf(';') >= 0) {
                continue;
            }
            int equals = pair.indexOf('=');
            try {
                String key = UrlEscapes.unescape(equals < 0 ? pair : pair.substring(0, equals), UrlEscapes.Part.QUERY);
                String value = UrlEscapes.unescape(equals < 0 ? "" : pair.substring(equals + 1), UrlEscapes.Part.QUERY);
                values.computeIfAbsent(key, unused -> new ArrayList<>()).add(value);
            } catch (UnreadableException e) {
                // Malformed pairs are skipped.
            }
        }
        return values;
    }

    /** Reassembles the URL. Two URLs are equal if their results are. */
    public String text() {
        StringBuilder text = new StringBuilder();
        if (!scheme.isEmpty()) {
            text.append(scheme).append(':');
        }
        if (!opaque.isEmpty()) {
            text.append(opaque);
        } else {
            if ((!scheme.isEmpty() && !omitsHost) || !host.isEmpty() || user != null) {
                boolean hasHostOrPath = !host.isEmpty() || !path.isEmpty() || user != null;
                text.append(hasHostOrPath ? "//" : "")
                        .append(user == null ? "" : user + "@")
                        .append(UrlEscapes.escape(host, UrlEscapes.Part.HOST));
            }
            appendPath(text);
        }
        text.append(query == null ? "" : "?" + query);
        return text.append(fragment.isEmpty() ? "" : "#" + escapedFragment()).toString();
    }

    private void appendPath(StringBuilder text) {
        String escaped = escapedPath();
        if (!escaped.isEmpty() && escaped.charAt(0) != '/' && !host.isEmpty()) {
            text.append('/');
        }
        // keep the first segment from being read as a scheme
        int slash = escaped.indexOf('/');
        if (text.isEmpty() && (slash < 0 ? escaped : escaped.substring(0, slash)).indexOf(':') >= 0) {
            text.append("./");
        }
        text.append(escaped);
    }

    private String escapedFragment() {
        return UrlEscapes.isEscaped(rawFragment) ? rawFragment : UrlEscapes.escape(fragment, UrlEscapes.Part.FRAGMENT);
    }
}
