package io.davit.model.text;

import io.davit.model.error.Quoted;
import io.davit.model.name.Ip;
import io.davit.model.name.IpFault;
import io.davit.model.text.UrlEscapes.Part;
import java.util.Locale;

/** Parses one URL from left to right. */
final class UrlParser {

    private final String input;

    UrlParser(String input) {
        this.input = input;
    }

    static UnreadableException parseError(String text, String description) {
        return new UnreadableException("parse " + Quoted.of(text) + ": " + description);
    }

    /**
     * @param requestUri whether only a request URI is accepted
     */
    Url parse(boolean requestUri) throws UnreadableException {
        try {
            return parseUrl(requestUri);
        } catch (UnreadableException e) {
            throw parseError(input, e.message());
        }
    }

    private Url parseUrl(boolean requestUri) throws UnreadableException {
        if (input.chars().anyMatch(c -> c < ' ' || c == 0x7f)) {
            throw new UnreadableException("net/url: invalid control character in URL");
        }
        if (input.isEmpty() && requestUri) {
            throw new UnreadableException("empty url");
        }
        if (input.equals("*")) {
            return new Url("", "", null, false, "", "*", "*", null, "", "");
        }
        int colon = indexOfSchemeColon(input);
        if (colon == 0) {
            throw new UnreadableException("missing protocol scheme");
        }
        String scheme = colon < 0 ? "" : input.substring(0, colon).toLowerCase(Locale.ROOT);
        String rest = input.substring(colon + 1);
        int mark = rest.indexOf('?');
        String query = mark < 0 ? null : rest.substring(mark + 1);
        rest = mark < 0 ? rest : rest.substring(0, mark);
        if (!rest.startsWith("/")) {
            if (!scheme.isEmpty()) {
                return new Url(scheme, rest, null, false, "", "", "", query, "", "");
            }
            requireRelative(rest, requestUri);
        }
        String user = null;
        String host = "";
        boolean omitsHost = false;
        if (rest.startsWith("//") && (!scheme.isEmpty() || !(requestUri || rest.startsWith("///")))) {
            int slash = rest.indexOf('/', 2);
            String authority = slash < 0 ? rest.substring(2) : rest.substring(2, slash);
            rest = slash < 0 ? "" : rest.substring(slash);
            int at = authority.lastIndexOf('@');
            host = parseHost(scheme, authority.substring(at + 1));
            user = at < 0 ? null : parseUserInfo(authority.substring(0, at));
        } else {
            omitsHost = !scheme.isEmpty() && rest.startsWith("/");
        }
        return new Url(scheme, "", user, omitsHost, host, UrlEscapes.unescape(rest, Part.PATH), rest, query, "", "");
    }

    private static void requireRelative(String path, boolean requestUri) throws UnreadableException {
        if (requestUri) {
            throw new UnreadableException("invalid URI for request");
        }
        int slash = path.indexOf('/');
        if ((slash < 0 ? path : path.substring(0, slash)).indexOf(':') >= 0) {
            throw new UnreadableException("first path segment in URL cannot contain colon");
        }
    }

    /** Returns the index of the colon after the scheme; negative if there is no scheme. */
    private static int indexOfSchemeColon(String text) {
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            boolean other = UrlEscapes.isLetterOrDigit(c) || c == '+' || c == '-' || c == '.';
            if (!UrlEscapes.isLetter(c) && (!other || i == 0)) {
                return c == ':' ? i : -1;
            }
        }
        return -1;
    }

    private static String parseUserInfo(String raw) throws UnreadableException {
        boolean valid =
                raw.chars().allMatch(c -> UrlEscapes.isLetterOrDigit(c) || "-._:~!$&'()*+,;=%@".indexOf(c) >= 0);
        if (!valid) {
            throw new UnreadableException("net/url: invalid userinfo");
        }
        int colon = raw.indexOf(':');
        String name = reencode(colon < 0 ? raw : raw.substring(0, colon));
        return colon < 0 ? name : name + ":" + reencode(raw.substring(colon + 1));
    }

    private static String reencode(String raw) throws UnreadableException {
        return UrlEscapes.escape(UrlEscapes.unescape(raw, Part.USER), Part.USER);
    }

    private static String parseHost(String scheme, String raw) throws UnreadableException {
        int bracket = raw.lastIndexOf('[');
        if (bracket > 0) {
            throw new UnreadableException("invalid IP-literal");
        }
        if (bracket == 0) {
            return parseIpLiteral(raw);
        }
        int colon = raw.indexOf(':');
        if (colon >= 0) {
            boolean strict = scheme.equals("http") || scheme.equals("https");
            requireValidPort(raw.substring(strict ? colon : raw.lastIndexOf(':')));
        }
        return UrlEscapes.unescape(raw, Part.HOST);
    }

    /** Parses a bracketed IPv6 address with an optional zone. */
    private static String parseIpLiteral(String raw) throws UnreadableException {
        int end = raw.lastIndexOf(']');
        if (end < 0) {
            throw new UnreadableException("missing ']' in host");
        }
        String port = raw.substring(end + 1);
        requireValidPort(port);
        String name = raw.substring(1, end);
        int zone = name.indexOf("%25");
        String address = zone < 0
                ? UrlEscapes.unescape(name, Part.HOST)
                : UrlEscapes.unescape(name.substring(0, zone), Part.HOST)
                        + UrlEscapes.unescape(name.substring(zone), Part.ZONE);
        requireIpv6Address(address);
        return "[" + address + "]" + port;
    }

    private static void requireIpv6Address(String address) throws UnreadableException {
        int zone = address.indexOf('%');
        String withoutZone = zone < 0 ? address : address.substring(0, zone);
        Ip ip = Ip.standard(withoutZone);
        boolean emptyZone = zone >= 0 && zone == address.length() - 1;
        if (ip == null || emptyZone) {
            String reason = emptyZone && ip != null ? "zone must be a non-empty string" : IpFault.of(withoutZone);
            throw new UnreadableException("invalid host: ParseAddr(" + Quoted.of(address) + "): " + reason);
        }
        if (withoutZone.indexOf(':') < 0) {
            throw new UnreadableException("invalid IP-literal");
        }
    }

    private static void requireValidPort(String port) throws UnreadableException {
        if (!isValidOptionalPort(port)) {
            throw new UnreadableException("invalid port " + Quoted.of(port) + " after host");
        }
    }

    /** Returns whether the string is empty, or a colon followed by optional digits. */
    static boolean isValidOptionalPort(String text) {
        return text.isEmpty() || (text.charAt(0) == ':' && text.chars().skip(1).allMatch(c -> c >= '0' && c <= '9'));
    }
}
