package io.davit.apiserver.endpoint;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Formats {@code Warning} headers (RFC 7234, code 299 and no agent). */
final class WarningHeaders {

    /** The maximum total length of the warnings, and the length to which each is truncated if that is exceeded. */
    private static final int MAX_TOTAL_LENGTH = 4096;

    private static final int MAX_WARNING_LENGTH = 256;

    private WarningHeaders() {}

    /**
     * Returns the header values without duplicates. If the total is too long, warnings are truncated and the last ones
     * dropped, as in kube-apiserver.
     */
    static List<String> toHeaderValues(List<String> warnings) {
        Set<String> texts = new LinkedHashSet<>(List.copyOf(warnings));
        texts.remove("");
        long all = texts.stream().mapToLong(WarningHeaders::length).sum();
        if (all <= MAX_TOTAL_LENGTH) {
            return texts.stream().map(WarningHeaders::formatHeader).toList();
        }
        List<String> headers = new ArrayList<>();
        long totalLength = 0;
        for (String text : texts) {
            if (totalLength >= MAX_TOTAL_LENGTH) {
                break;
            }
            String cut = length(text) <= MAX_WARNING_LENGTH
                    ? text
                    : text.substring(0, text.offsetByCodePoints(0, MAX_WARNING_LENGTH));
            headers.add(formatHeader(cut));
            totalLength += length(cut);
        }
        return headers;
    }

    private static int length(String text) {
        return text.codePointCount(0, text.length());
    }

    private static String formatHeader(String text) {
        StringBuilder quoted = new StringBuilder("299 - \"");
        text.codePoints().forEach(c -> {
            if (c == '"' || c == '\\') {
                quoted.append('\\').appendCodePoint(c);
            } else {
                quoted.appendCodePoint(Character.isISOControl(c) ? ' ' : c);
            }
        });
        // headers are written as one byte per character
        byte[] utf8 = quoted.append('"').toString().getBytes(StandardCharsets.UTF_8);
        return new String(utf8, StandardCharsets.ISO_8859_1);
    }
}
