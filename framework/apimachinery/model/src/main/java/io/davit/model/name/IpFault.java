package io.davit.model.name;

import io.davit.model.error.Quoted;

/**
 * Produces the error messages of Go's parser for invalid IP addresses.
 *
 * @see <a href="https://pkg.go.dev/net/netip#ParseAddr">The words, which are Go's</a>
 */
public final class IpFault {

    private IpFault() {}

    /** Returns the error for a string that {@link Ip#standard} rejects. */
    public static String of(String text) {
        for (int i = 0; i < text.length(); i++) {
            switch (text.charAt(i)) {
                case '.' -> {
                    return ipv4Error(text);
                }
                case ':' -> {
                    return ipv6Error(text);
                }
                case '%' -> {
                    return "missing IPv6 address";
                }
                default -> {
                    // continue to the character that identifies the family
                }
            }
        }
        return "unable to parse IP";
    }

    private static String ipv4Error(String text) {
        int value = 0;
        int dots = 0;
        int digits = 0;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c >= '0' && c <= '9') {
                if (digits == 1 && value == 0) {
                    return "IPv4 field has octet with leading zero";
                }
                value = value * 10 + c - '0';
                digits++;
                if (value > 255) {
                    return "IPv4 field has value >255";
                }
            } else if (c == '.') {
                if (i == 0 || i == text.length() - 1 || text.charAt(i - 1) == '.') {
                    return "IPv4 field must have at least one digit (at " + Quoted.of(text.substring(i)) + ")";
                }
                if (dots == 3) {
                    return "IPv4 address too long";
                }
                dots++;
                value = 0;
                digits = 0;
            } else {
                return "unexpected character (at " + Quoted.of(text.substring(i)) + ")";
            }
        }
        return dots < 3 ? "IPv4 address too short" : "unable to parse IP";
    }

    private static String ipv6Error(String text) {
        String rest = text;
        boolean ellipsis = false;
        int filled = 0;
        if (rest.startsWith("::")) {
            ellipsis = true;
            rest = rest.substring(2);
        }
        while (filled < 16 && !(rest.isEmpty() && ellipsis)) {
            int digits = 0;
            while (digits < rest.length()
                    && Character.digit(rest.charAt(digits), 16) >= 0
                    && rest.charAt(digits) < 0x80) {
                digits++;
                if (digits > 4) {
                    return "each group must have 4 or less digits (at " + Quoted.of(rest) + ")";
                }
            }
            if (digits == 0) {
                return "each colon-separated field must have at least one digit (at " + Quoted.of(rest) + ")";
            }
            if (digits < rest.length() && rest.charAt(digits) == '.') {
                if (!ellipsis && filled != 12) {
                    return "embedded IPv4 address must replace the final 2 fields of the address (at " + Quoted.of(rest)
                            + ")";
                }
                if (filled + 4 > 16) {
                    return "too many hex fields to fit an embedded IPv4 at the end of the address (at "
                            + Quoted.of(rest) + ")";
                }
                return ipv4Error(rest);
            }
            filled += 2;
            rest = rest.substring(digits);
            if (rest.isEmpty()) {
                break;
            }
            if (rest.charAt(0) != ':') {
                return "unexpected character, want colon (at " + Quoted.of(rest) + ")";
            }
            if (rest.length() == 1) {
                return "colon must be followed by more characters (at " + Quoted.of(rest) + ")";
            }
            rest = rest.substring(1);
            if (rest.charAt(0) == ':') {
                if (ellipsis) {
                    return "multiple :: in address (at " + Quoted.of(rest) + ")";
                }
                ellipsis = true;
                rest = rest.substring(1);
            }
        }
        if (!rest.isEmpty()) {
            return "trailing garbage after address (at " + Quoted.of(rest) + ")";
        }
        return filled < 16 && !ellipsis
                ? "address string too short"
                : "the :: must expand to at least one field of zeros";
    }
}
