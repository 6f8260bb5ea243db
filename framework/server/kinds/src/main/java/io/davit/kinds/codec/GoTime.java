package io.davit.kinds.codec;

import io.davit.model.text.Timestamp;
import io.davit.model.text.Timestamp.Form;
import io.davit.model.text.UnreadableException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import org.jspecify.annotations.Nullable;

/**
 * Normalizes timestamps as Kubernetes does. The input is RFC 3339 with an offset; the output is in UTC, with whole
 * seconds, or with six fractional digits for {@code MicroTime}.
 */
final class GoTime {

    private static final Instant ZERO_TIME = Instant.parse("0001-01-01T00:00:00Z");

    private GoTime() {}

    /** Returns the normalized timestamp, or null for Go's zero time, the start of year 1. */
    static @Nullable String normalize(String text, boolean micro) {
        try {
            Instant time =
                    Timestamp.parse(text, micro ? Form.MICROS : Form.SECONDS).instant();
            return time.equals(ZERO_TIME) ? null : format(time, micro);
        } catch (UnreadableException e) {
            throw new DecodingException(e.message());
        }
    }

    private static String format(Instant time, boolean micro) {
        ZonedDateTime utc = time.atZone(ZoneOffset.UTC);
        StringBuilder out = new StringBuilder(27);
        appendZeroPadded(out, utc.getYear(), 4).append('-');
        appendZeroPadded(out, utc.getMonthValue(), 2).append('-');
        appendZeroPadded(out, utc.getDayOfMonth(), 2).append('T');
        appendZeroPadded(out, utc.getHour(), 2).append(':');
        appendZeroPadded(out, utc.getMinute(), 2).append(':');
        appendZeroPadded(out, utc.getSecond(), 2);
        if (micro) {
            appendZeroPadded(out.append('.'), utc.getNano() / 1000, 6);
        }
        return out.append('Z').toString();
    }

    private static StringBuilder appendZeroPadded(StringBuilder out, int value, int width) {
        String digits = Integer.toString(value);
        out.repeat('0', Math.max(0, width - digits.length()));
        return out.append(digits);
    }
}
