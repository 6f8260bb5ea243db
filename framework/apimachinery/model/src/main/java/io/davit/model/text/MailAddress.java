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

    private static final String SPECIAL_CHARACTERS = "()<>[]:;@\\,\"";
    private static final Pattern ENCODED_WORD_PATTERN = Pattern.compile("=\\?([^?]+)\\?([bBqQ])\\?([^?]*)\\?=");
    private static final Pattern BASE64_PATTERN =
            Pattern.compile("(?:[A-Za-z0-9+/]{4})*+(?:[A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=)?");
    private static final Pattern QUOTED_PRINTABLE_PATTERN = Pattern.compile("(?:=[0-9A-Fa-f]{2}|[\\t\\n\\r -<>-~])*+");
    private static final Set<String> SUPPORTED_CHARSETS = Set.of("utf-8", "iso-8859-1", "us-ascii");

    private final String input;
    private int position;

    private MailAddress(String input) {
        this.input = input;
    }

    public static boolean isOne(String text) {
        MailAddress reader = new MailAddress(text);
        return reader.consumeAddress(true) == 1 && reader.skipComments() && reader.isAtEnd();
    }

    /** Parses an address or a group, and returns the number of addresses; negative if the syntax is invalid. */
    private int consumeAddress(boolean allowGroups) {
        skipBlanks();
        if (isAtEnd()) {
            return -1;
        }
        if (consumeAddrSpec()) {
            skipBlanks();
            return !isNext('(') || consumeDisplayNameComment() ? 1 : -1;
        }
        if (!isNext('<') && !consumePhrase()) {
            return -1;
        }
        skipBlanks();
        if (allowGroups && consume(':')) {
            return consumeGroup();
        }
        return consume('<') && consumeAddrSpec() && consume('>') ? 1 : -1;
    }

    private int consumeGroup() {
        skipBlanks();
        if (consume(';')) {
            return skipComments() ? 0 : -1;
        }
        int all = 0;
        while (true) {
            int found = consumeAddress(false);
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
    private boolean consumeAddrSpec() {
        int start = position;
        skipBlanks();
        boolean found =
                (isNext('"') ? consumeQuotedString() > 0 : consumeAtom(false)) && consume('@') && consumeDomain();
        position = found ? position : start;
        return found;
    }

    private boolean consumeDomain() {
        skipBlanks();
        if (!consume('[')) {
            return consumeAtom(false);
        }
        int end = input.indexOf(']', position);
        if (end < 0 || Ip.standard(input.substring(position, end)) == null) {
            return false;
        }
        position = end + 1;
        return true;
    }

    /** Consumes one or more words. */
    private boolean consumePhrase() {
        for (int words = 0; ; words++) {
            if (words > 0 && !skipComments()) {
                return false;
            }
            skipBlanks();
            if (isAtEnd()) {
                return true;
            }
            int start = position;
            boolean word = isNext('"')
                    ? consumeQuotedString() >= 0
                    : consumeAtom(true) && isDecodable(input.substring(start, position));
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
        for (int i = position + 1; i < input.length(); i++) {
            char c = input.charAt(i);
            if (c == '"') {
                position = i + 1;
                return length;
            }
            if (c == '\\') {
                i++;
            }
            if (i >= input.length() || !(isVisibleCharacter(input.charAt(i)) || isBlank(input.charAt(i)))) {
                return -1;
            }
            length++;
        }
        return -1;
    }

    /**
     * @param allowAnyDots whether dots are allowed at any position
     */
    private boolean consumeAtom(boolean allowAnyDots) {
        int start = position;
        while (!isAtEnd()
                && isVisibleCharacter(input.charAt(position))
                && SPECIAL_CHARACTERS.indexOf(input.charAt(position)) < 0) {
            position++;
        }
        String atom = input.substring(start, position);
        return !atom.isEmpty()
                && (allowAnyDots || !(atom.startsWith(".") || atom.endsWith(".") || atom.contains("..")));
    }

    private boolean consumeDisplayNameComment() {
        int start = position + 1;
        if (!consumeComment()) {
            return false;
        }
        for (String word : input.substring(start, position - 1).split("[ \\t]+")) {
            if (!isDecodable(word)) {
                return false;
            }
        }
        return true;
    }

    /** Skips a comment, which may be nested. */
    private boolean consumeComment() {
        int depth = 0;
        do {
            char c = input.charAt(position);
            if (c == '\\' && position + 1 < input.length()) {
                position++;
            } else if (c == '(') {
                depth++;
            } else if (c == ')') {
                depth--;
            }
            position++;
        } while (!isAtEnd() && depth > 0);
        return depth == 0;
    }

    private boolean skipComments() {
        skipBlanks();
        while (isNext('(')) {
            if (!consumeComment()) {
                return false;
            }
            skipBlanks();
        }
        return true;
    }

    /** Returns whether a word is plain, or is encoded (RFC 2047) in a known character set. */
    private static boolean isDecodable(String word) {
        Matcher encoded = ENCODED_WORD_PATTERN.matcher(word);
        if (!encoded.matches()) {
            return true;
        }
        Pattern content = encoded.group(2).equalsIgnoreCase("b") ? BASE64_PATTERN : QUOTED_PRINTABLE_PATTERN;
        return !content.matcher(encoded.group(3)).matches()
                || SUPPORTED_CHARSETS.contains(encoded.group(1).toLowerCase(Locale.ROOT));
    }

    private void skipBlanks() {
        while (!isAtEnd() && isBlank(input.charAt(position))) {
            position++;
        }
    }

    private boolean consume(char expected) {
        boolean exists = isNext(expected);
        position += exists ? 1 : 0;
        return exists;
    }

    private boolean isNext(char expected) {
        return !isAtEnd() && input.charAt(position) == expected;
    }

    private boolean isAtEnd() {
        return position >= input.length();
    }

    private static boolean isBlank(char c) {
        return c == ' ' || c == '\t';
    }

    private static boolean isVisibleCharacter(char c) {
        return c > ' ' && c != 0x7f;
    }
}
