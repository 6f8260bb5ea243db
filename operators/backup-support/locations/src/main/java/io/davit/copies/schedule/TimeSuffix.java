package io.davit.copies.schedule;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;

/** The end of the name of what starts at a time, such as {@code 20261220-030000}. It comes from the time alone, so that nothing starts twice. */
public final class TimeSuffix {

    private static final DateTimeFormatter FORMAT =
            DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss").withZone(ZoneOffset.UTC);

    private TimeSuffix() {}

    public static String of(Instant time) {
        return FORMAT.format(time);
    }
}
