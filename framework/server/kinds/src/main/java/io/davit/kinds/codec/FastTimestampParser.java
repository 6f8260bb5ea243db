package io.davit.kinds.codec;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;

/** Parses the timestamps in objects, with a fast path for whole seconds in UTC, because the JDK's parser is slow. */
public final class FastTimestampParser {

    private static final String CANONICAL_LAYOUT = "0000-00-00T00:00:00Z";

    private FastTimestampParser() {}

    /**
     * @throws DateTimeException if the string is not an RFC 3339 timestamp
     */
    public static Instant parse(String text) {
        if (!isCanonical(text)) {
            return OffsetDateTime.parse(text).toInstant();
        }
        return LocalDateTime.of(
                        Integer.parseInt(text, 0, 4, 10),
                        Integer.parseInt(text, 5, 7, 10),
                        Integer.parseInt(text, 8, 10, 10),
                        Integer.parseInt(text, 11, 13, 10),
                        Integer.parseInt(text, 14, 16, 10),
                        Integer.parseInt(text, 17, 19, 10))
                .toInstant(ZoneOffset.UTC);
    }

    private static boolean isCanonical(String text) {
        if (text.length() != CANONICAL_LAYOUT.length()) {
            return false;
        }
        for (int i = 0; i < CANONICAL_LAYOUT.length(); i++) {
            char found = text.charAt(i);
            if (CANONICAL_LAYOUT.charAt(i) == '0' ? found < '0' || found > '9' : found != CANONICAL_LAYOUT.charAt(i)) {
                return false;
            }
        }
        return true;
    }
}
