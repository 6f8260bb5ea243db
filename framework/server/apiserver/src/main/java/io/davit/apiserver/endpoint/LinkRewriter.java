package io.davit.apiserver.endpoint;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Prepends the proxy's path to the absolute links of one HTML response, as kube-apiserver does. It buffers only the current tag, and changes no other byte.
 */
final class LinkRewriter {

    private static final int MAX_TAG_LENGTH = 64 * 1024;
    private static final Pattern ATTRIBUTE =
            Pattern.compile("([^\\s=<>/]++)\\s*+(?:=\\s*+(?:\"([^\"]*+)\"|'([^']*+)'|([^\\s>]*+)))?");
    private static final Set<String> LINK_ATTRIBUTES =
            Set.of("action", "background", "cite", "data", "formaction", "href", "manifest", "poster", "src");
    private static final Set<String> RAW_TEXT_ELEMENTS = Set.of("script", "style", "textarea", "title");

    private final String prefix;
    private final StringBuilder tag = new StringBuilder();

    /** The quote of the open attribute value, or 0. */
    private char quote;

    /** The last character in the tag that is not white space. */
    private char previousChar;

    /** The text that ends the open comment or raw text element; empty outside of them. */
    private String terminator = "";

    private final StringBuilder recentChars = new StringBuilder();

    /** @param prefix the request's path up to and including {@code /proxy} */
    LinkRewriter(String prefix) {
        this.prefix = prefix;
    }

    /** Returns the URL under which a client of the proxy reaches a link's target. */
    String rewriteUrl(String link) {
        return link.startsWith("/") && !link.startsWith("//") && !link.startsWith(prefix) ? prefix + link : link;
    }

    /** Rewrites the next part of the document. */
    byte[] rewriteChunk(byte[] part) {
        StringBuilder out = new StringBuilder();
        for (byte each : part) {
            char c = (char) Byte.toUnsignedInt(each);
            if (!terminator.isEmpty()) {
                out.append(c);
                skipUntilTerminator(c);
            } else if (tag.isEmpty() && c != '<') {
                out.append(c);
            } else {
                readTag(c, out);
            }
        }
        return out.toString().getBytes(ISO_8859_1);
    }

    /** Returns the unfinished tag at the end of the document, if any. */
    byte[] finish() {
        return tag.toString().getBytes(ISO_8859_1);
    }

    private void skipUntilTerminator(char c) {
        recentChars.append(Character.toLowerCase(c)).delete(0, Math.max(0, recentChars.length() - terminator.length()));
        if (terminator.contentEquals(recentChars)) {
            terminator = "";
        }
    }

    private void readTag(char c, StringBuilder out) {
        tag.append(c);
        if (c == quote) {
            quote = 0;
        } else if (quote == 0 && previousChar == '=' && (c == '"' || c == '\'')) {
            quote = c;
        }
        previousChar = Character.isWhitespace(c) ? previousChar : c;
        if ("<!--".contentEquals(tag)) {
            terminator = "-->";
            out.append(tag);
        } else if (tag.length() > MAX_TAG_LENGTH || (tag.length() == 2 && c != '!' && !Character.isLetter(c))) {
            out.append(tag);
        } else if (c == '>' && quote == 0) {
            rewriteTag(out);
        } else {
            return;
        }
        tag.setLength(0);
        quote = 0;
    }

    private void rewriteTag(StringBuilder out) {
        int copied = 0;
        for (Matcher attribute = ATTRIBUTE.matcher(tag); attribute.find(); ) {
            String name = attribute.group(1).toLowerCase(Locale.ROOT);
            if (attribute.start() == 1 && RAW_TEXT_ELEMENTS.contains(name)) {
                terminator = "</" + name;
            }
            for (int value = 2; value <= attribute.groupCount(); value++) {
                if (LINK_ATTRIBUTES.contains(name) && attribute.group(value) != null) {
                    out.append(tag, copied, attribute.start(value)).append(rewriteUrl(attribute.group(value)));
                    copied = attribute.end(value);
                }
            }
        }
        out.append(tag, copied, tag.length());
    }
}
