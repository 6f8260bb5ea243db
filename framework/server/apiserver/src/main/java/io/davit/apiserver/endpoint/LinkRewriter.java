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
    private static final Pattern ATTRIBUTE_PATTERN =
            Pattern.compile("([^\\s=<>/]++)\\s*+(?:=\\s*+(?:\"([^\"]*+)\"|'([^']*+)'|([^\\s>]*+)))?");
    private static final Set<String> LINK_ATTRIBUTES =
            Set.of("action", "background", "cite", "data", "formaction", "href", "manifest", "poster", "src");
    private static final Set<String> RAW_TEXT_ELEMENTS = Set.of("script", "style", "textarea", "title");

    private final String proxyPrefix;
    private final StringBuilder tagBuffer = new StringBuilder();

    /** The quote of the open attribute value, or 0. */
    private char openQuote;

    /** The last character in the tag that is not white space. */
    private char previousChar;

    /** The text that ends the open comment or raw text element; empty outside of them. */
    private String closingDelimiter = "";

    private final StringBuilder recentChars = new StringBuilder();

    /** @param proxyPrefix the request's path up to and including {@code /proxy} */
    LinkRewriter(String proxyPrefix) {
        this.proxyPrefix = proxyPrefix;
    }

    /** Returns the URL under which a client of the proxy reaches a link's target. */
    String rewriteUrl(String link) {
        return link.startsWith("/") && !link.startsWith("//") && !link.startsWith(proxyPrefix)
                ? proxyPrefix + link
                : link;
    }

    /** Rewrites the next part of the document. */
    byte[] rewriteChunk(byte[] part) {
        StringBuilder out = new StringBuilder();
        for (byte each : part) {
            char c = (char) Byte.toUnsignedInt(each);
            if (!closingDelimiter.isEmpty()) {
                out.append(c);
                skipUntilClosingDelimiter(c);
            } else if (tagBuffer.isEmpty() && c != '<') {
                out.append(c);
            } else {
                readTag(c, out);
            }
        }
        return out.toString().getBytes(ISO_8859_1);
    }

    /** Returns the unfinished tag at the end of the document, if any. */
    byte[] finish() {
        return tagBuffer.toString().getBytes(ISO_8859_1);
    }

    private void skipUntilClosingDelimiter(char c) {
        recentChars
                .append(Character.toLowerCase(c))
                .delete(0, Math.max(0, recentChars.length() - closingDelimiter.length()));
        if (closingDelimiter.contentEquals(recentChars)) {
            closingDelimiter = "";
        }
    }

    private void readTag(char c, StringBuilder out) {
        tagBuffer.append(c);
        if (c == openQuote) {
            openQuote = 0;
        } else if (openQuote == 0 && previousChar == '=' && (c == '"' || c == '\'')) {
            openQuote = c;
        }
        previousChar = Character.isWhitespace(c) ? previousChar : c;
        if ("<!--".contentEquals(tagBuffer)) {
            closingDelimiter = "-->";
            out.append(tagBuffer);
        } else if (tagBuffer.length() > MAX_TAG_LENGTH
                || (tagBuffer.length() == 2 && c != '!' && !Character.isLetter(c))) {
            out.append(tagBuffer);
        } else if (c == '>' && openQuote == 0) {
            rewriteTag(out);
        } else {
            return;
        }
        tagBuffer.setLength(0);
        openQuote = 0;
    }

    private void rewriteTag(StringBuilder out) {
        int copied = 0;
        for (Matcher attribute = ATTRIBUTE_PATTERN.matcher(tagBuffer); attribute.find(); ) {
            String name = attribute.group(1).toLowerCase(Locale.ROOT);
            if (attribute.start() == 1 && RAW_TEXT_ELEMENTS.contains(name)) {
                closingDelimiter = "</" + name;
            }
            for (int value = 2; value <= attribute.groupCount(); value++) {
                if (LINK_ATTRIBUTES.contains(name) && attribute.group(value) != null) {
                    out.append(tagBuffer, copied, attribute.start(value)).append(rewriteUrl(attribute.group(value)));
                    copied = attribute.end(value);
                }
            }
        }
        out.append(tagBuffer, copied, tagBuffer.length());
    }
}
