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
        Set<String> distinctWarnings = new LinkedHashSet<>(List.copyOf(warnings));
        distinctWarnings.remove("");
        long untruncatedLength = distinctWarnings.stream()
                .mapToLong(WarningHeaders::codePointCount)
                .sum();
        if (untruncatedLength <= MAX_TOTAL_LENGTH) {
            return distinctWarnings.stream().map(WarningHeaders::formatHeader).toList();
        }
        List<String> headers = new ArrayList<>();
        long totalLength = 0;
        for (String warning : distinctWarnings) {
            if (totalLength >= MAX_TOTAL_LENGTH) {
                break;
            }
            String truncated = codePointCount(warning) <= MAX_WARNING_LENGTH
                    ? warning
                    : warning.substring(0, warning.offsetByCodePoints(0, MAX_WARNING_LENGTH));
            headers.add(formatHeader(truncated));
            totalLength += codePointCount(truncated);
        }
        return headers;
    }

    private static int codePointCount(String warning) {
        return warning.codePointCount(0, warning.length());
    }

    private static String formatHeader(String warning) {
        StringBuilder quoted = new StringBuilder("299 - \"");
        warning.codePoints().forEach(c -> {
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
