package io.davit.cel.value;

import io.davit.model.text.Durations;
import io.davit.model.text.Timestamp;
import io.davit.model.text.Timestamp.Form;
import io.davit.model.text.UnreadableException;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/** Parses timestamps, durations and bytes, in CEL's strict formats and in the lenient ones of OpenAPI schemas. */
public final class Times {

    private static final OffsetDateTime MIN_TIMESTAMP = OffsetDateTime.of(1, 1, 1, 0, 0, 0, 0, ZoneOffset.UTC);
    private static final OffsetDateTime MAX_TIMESTAMP =
            OffsetDateTime.of(9999, 12, 31, 23, 59, 59, 999_999_999, ZoneOffset.UTC);

    private Times() {}

    /** Parses an RFC 3339 timestamp with its offset; returns null if it is invalid. */
    public static @Nullable OffsetDateTime timestamp(String text) {
        try {
            return Timestamp.parse(text, Form.SECONDS).withOffset();
        } catch (UnreadableException e) {
            return null;
        }
    }

    /** Returns whether the time is in CEL's range, the years 1 to 9999. */
    public static boolean inRange(OffsetDateTime time) {
        return !time.isBefore(MIN_TIMESTAMP) && !time.isAfter(MAX_TIMESTAMP);
    }

    /** Parses the value of a {@code date-time} field. */
    public static Object dateTime(String text) {
        try {
            return Timestamp.parseDateTime(text).withOffset();
        } catch (UnreadableException e) {
            return new Failure("Invalid date-time formatted string " + text + ": " + e.message());
        }
    }

    /** Parses the value of a {@code date} field. */
    public static Object date(String text) {
        try {
            return Timestamp.parse(text, Form.DATE).withOffset();
        } catch (UnreadableException e) {
            return new Failure("Invalid date formatted string " + text + ": " + e.message());
        }
    }

    /** Parses the value of a {@code duration} field: Go syntax, or words such as {@code 3 days}. */
    public static Object schemaDuration(String text) {
        try {
            return Durations.parseFreely(text);
        } catch (UnreadableException e) {
            return new Failure("Invalid duration " + text + ": " + e.message());
        }
    }

    /** Parses a Go duration such as {@code 1h30m} or {@code -1.5s}; returns null if it is invalid. */
    public static @Nullable Duration duration(String text) {
        try {
            return Durations.parse(text);
        } catch (UnreadableException e) {
            return null;
        }
    }

    /** Decodes the value of a {@code byte} field. */
    public static Object bytes(String text) {
        try {
            return new Bytes(Base64.getDecoder().decode(text));
        } catch (IllegalArgumentException e) {
            return new Failure("Invalid byte formatted string " + text + ": " + e.getMessage());
        }
    }
}
