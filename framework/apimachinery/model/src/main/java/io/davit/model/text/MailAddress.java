package io.davit.model.text;

import io.davit.model.name.Ip;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Validates a single email address with an optional display name, such as {@code Ann <ann@example.com>}. Non-ASCII
 * letters are allowed.
 *
 * @see <a href="https://www.rfc-editor.org/rfc/rfc5322#section-3.4">RFC 5322, address specification</a>
 */
public final class MailAddress {

    private static final String SPECIAL = "()<>[]:;@\\,\"";
    private static final Pattern ENCODED_WORD = Pattern.compile("=\\?([^?]+)\\?([bBqQ])\\?([^?]*)\\?=");
    private static final Pattern BASE64 =
            Pattern.compile("(?:[A-Za-z0-9+/]{4})*+(?:[A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=)?");
    private static final Pattern QUOTED_PRINTABLE = Pattern.compile("(?:=[0-9A-Fa-f]{2}|[\\t\\n\\r -<>-~])*+");
    private static final Set<String> CHARSETS = Set.of("utf-8", "iso-8859-1", "us-ascii");

    private final String text;
    private int at;

    private MailAddress(String text) {
        this.text = text;
    }

    public static boolean isOne(String text) {
        MailAddress reader = new MailAddress(text);
        return reader.address(true) == 1 && reader.skipComments() && reader.isAtEnd();
    }

    /** Parses an address or a group, and returns the number of addresses; negative if the syntax is invalid. */
    private int address(boolean groups) {
        skipBlanks();
        if (isAtEnd()) {
            return -1;
        }
        if (specification()) {
            skipBlanks();
            return !next('(') || nameInComment() ? 1 : -1;
        }
        if (!next('<') && !phrase()) {
            return -1;
        }
        skipBlanks();
        if (groups && consume(':')) {
            return group();
        }
        return consume('<') && specification() && consume('>') ? 1 : -1;
    }

    private int group() {
        skipBlanks();
        if (consume(';')) {
            return skipComments() ? 0 : -1;
        }
        int all = 0;
        while (true) {
            int found = address(false);
            if (found < 0 || !skipComments()) {
                return -1;
            }
            all += found;
            if (consume(';')) {
                return skipComments() ? all : -1;
            }
            if (!consume(',')) {
                return -1;
            }
        }
    }

    /** Consumes {@code name@host}, or leaves the position unchanged. */
    private boolean specification() {
        int start = at;
        skipBlanks();
        boolean found = (next('"') ? consumeQuotedString() > 0 : atom(false)) && consume('@') && domain();
        at = found ? at : start;
        return found;
    }

    private boolean domain() {
        skipBlanks();
        if (!consume('[')) {
            return atom(false);
        }
        int end = text.indexOf(']', at);
        if (end < 0 || Ip.standard(text.substring(at, end)) == null) {
            return false;
        }
        at = end + 1;
        return true;
    }

    /** Consumes one or more words. */
    private boolean phrase() {
        for (int words = 0; ; words++) {
            if (words > 0 && !skipComments()) {
                return false;
            }
            skipBlanks();
            if (isAtEnd()) {
                return true;
            }
            int start = at;
            boolean word = next('"') ? consumeQuotedString() >= 0 : atom(true) && isReadable(text.substring(start, at));
            if (!word) {
                return words > 0;
            }
        }
    }

    /**
     * Consumes a quoted string and returns its length, or returns a negative number without advancing if it is invalid.
     */
    private int consumeQuotedString() {
        int length = 0;
        for (int i = at + 1; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '"') {
                at = i + 1;
                return length;
            }
            if (c == '\\') {
                i++;
            }
            if (i >= text.length() || !(isVisible(text.charAt(i)) || isBlank(text.charAt(i)))) {
                return -1;
            }
            length++;
        }
        return -1;
    }

    /**
     * @param free whether dots are allowed at any position
     */
    private boolean atom(boolean free) {
        int start = at;
        while (!isAtEnd() && isVisible(text.charAt(at)) && SPECIAL.indexOf(text.charAt(at)) < 0) {
            at++;
        }
        String atom = text.substring(start, at);
        return !atom.isEmpty() && (free || !(atom.startsWith(".") || atom.endsWith(".") || atom.contains("..")));
    }

    private boolean nameInComment() {
        int start = at + 1;
        if (!comment()) {
            return false;
        }
        for (String word : text.substring(start, at - 1).split("[ \\t]+")) {
            if (!isReadable(word)) {
                return false;
            }
        }
        return true;
    }

    /** Skips a comment, which may be nested. */
    private boolean comment() {
        int depth = 0;
        do {
            char c = text.charAt(at);
            if (c == '\\' && at + 1 < text.length()) {
                at++;
            } else if (c == '(') {
                depth++;
            } else if (c == ')') {
                depth--;
            }
            at++;
        } while (!isAtEnd() && depth > 0);
        return depth == 0;
    }

    private boolean skipComments() {
        skipBlanks();
        while (next('(')) {
            if (!comment()) {
                return false;
            }
            skipBlanks();
        }
        return true;
    }

    /** Returns whether a word is plain, or is encoded (RFC 2047) in a known character set. */
    private static boolean isReadable(String word) {
        Matcher encoded = ENCODED_WORD.matcher(word);
        if (!encoded.matches()) {
            return true;
        }
        Pattern content = encoded.group(2).equalsIgnoreCase("b") ? BASE64 : QUOTED_PRINTABLE;
        return !content.matcher(encoded.group(3)).matches()
                || CHARSETS.contains(encoded.group(1).toLowerCase(Locale.ROOT));
    }

    private void skipBlanks() {
        while (!isAtEnd() && isBlank(text.charAt(at))) {
            at++;
        }
    }

    private boolean consume(char expected) {
        boolean exists = next(expected);
        at += exists ? 1 : 0;
        return exists;
    }

    private boolean next(char expected) {
        return !isAtEnd() && text.charAt(at) == expected;
    }

    private boolean isAtEnd() {
        return at >= text.length();
    }

    private static boolean isBlank(char c) {
        return c == ' ' || c == '\t';
    }

    private static boolean isVisible(char c) {
        return c > ' ' && c != 0x7f;
    }
}
