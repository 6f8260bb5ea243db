package io.davit.kinds.table;

import io.davit.kinds.codec.FastTimestampParser;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** Formats ages as kubectl does, with at most two units. */
public final class Ages {

    public static final String UNKNOWN = "<unknown>";
    public static final String INVALID = "<invalid>";

    private static final long MINUTES_PER_HOUR = 60;
    private static final long HOURS_PER_DAY = 24;
    private static final long DAYS_PER_YEAR = 365;

    private Ages() {}

    /** Returns the age of the object. */
    public static String ageOf(ObjectNode object, Instant now) {
        return formatAgeSince(Cells.stringAt(object, "metadata", "creationTimestamp"), now);
    }

    /** Returns the object's creation time in UTC, or the year 1 if it has none. */
    public static String createdAt(ObjectNode object) {
        Instant instant = parseInstant(Cells.stringAt(object, "metadata", "creationTimestamp"));
        return instant == null
                ? "0001-01-01T00:00:00Z"
                : DateTimeFormatter.ISO_INSTANT.format(instant.truncatedTo(ChronoUnit.SECONDS));
    }

    /** Returns the time since a timestamp, or {@code <unknown>} if there is none. */
    public static String formatAgeSince(String time, Instant now) {
        Instant instant = parseInstant(time);
        return instant == null ? UNKNOWN : humanDuration(Duration.between(instant, now));
    }

    /** Parses an RFC 3339 timestamp; returns null if there is none. */
    public static @Nullable Instant parseInstant(String time) {
        if (time.isEmpty()) {
            return null;
        }
        try {
            return FastTimestampParser.parse(time);
        } catch (DateTimeException e) {
            return null;
        }
    }

    /**
     * Formats a duration like Kubernetes' {@code HumanDuration}: seconds below two minutes, minutes and seconds below
     * ten minutes, and so on up to years. Up to two seconds of clock skew into the future count as zero; more is {@code
     * <invalid>}.
     */
    public static String humanDuration(Duration duration) {
        long seconds = duration.toMillis() / 1000;
        if (seconds < -1) {
            return INVALID;
        }
        if (seconds < 0) {
            return "0s";
        }
        if (seconds < 120) {
            return seconds + "s";
        }
        long minutes = seconds / 60;
        if (minutes < 10) {
            return formatTwoUnits(minutes, "m", seconds % 60, "s");
        }
        if (minutes < 3 * MINUTES_PER_HOUR) {
            return minutes + "m";
        }
        long hours = minutes / MINUTES_PER_HOUR;
        if (hours < 8) {
            return formatTwoUnits(hours, "h", minutes % MINUTES_PER_HOUR, "m");
        }
        if (hours < 2 * HOURS_PER_DAY) {
            return hours + "h";
        }
        long days = hours / HOURS_PER_DAY;
        if (days < 8) {
            return formatTwoUnits(days, "d", hours % HOURS_PER_DAY, "h");
        }
        if (days < 2 * DAYS_PER_YEAR) {
            return days + "d";
        }
        if (days < 8 * DAYS_PER_YEAR) {
            return formatTwoUnits(days / DAYS_PER_YEAR, "y", days % DAYS_PER_YEAR, "d");
        }
        return days / DAYS_PER_YEAR + "y";
    }

    private static String formatTwoUnits(long big, String bigUnit, long small, String smallUnit) {
        return small == 0 ? big + bigUnit : big + bigUnit + small + smallUnit;
    }
}
