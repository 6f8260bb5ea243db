package io.davit.locations.schedule;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;

/**
 * The name suffix of a scheduled object, such as {@code 20261220-030000}. It depends only on the scheduled time, so
 * that no run starts twice.
 */
public final class TimestampSuffix {

    private static final DateTimeFormatter FORMAT =
            DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss").withZone(ZoneOffset.UTC);

    private TimestampSuffix() {}

    public static String format(Instant time) {
        return FORMAT.format(time);
    }
}
