package io.davit.model.text;

import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Resolves the names of the IANA time zone database, from which Java's zone IDs differ: they add some names and omit
 * some short ones.
 *
 * @see <a href="https://www.iana.org/time-zones">Time zone database</a>
 */
public final class TimeZones {

    private static final Map<String, String> LEGACY_ALIASES = Map.of(
            "EST", "America/Panama",
            "MST", "America/Phoenix",
            "HST", "Pacific/Honolulu",
            "ROC", "Asia/Taipei",
            "GMT+0", "GMT",
            "GMT-0", "GMT",
            "Factory", "Etc/UTC");
    private static final Set<String> ZONE_IDS = ZoneId.getAvailableZoneIds();

    private TimeZones() {}

    /**
     * Resolves a name of the time zone database, or else an ID that {@link ZoneId#of} accepts, such as {@code +02:00}.
     *
     * @throws java.time.DateTimeException if it is neither
     */
    public static ZoneId ofNameOrOffset(String name) {
        return find(name).orElseGet(() -> ZoneId.of(name));
    }

    /** Returns the zone with this case-sensitive name. The empty name is UTC. */
    public static Optional<ZoneId> find(String name) {
        if (name.isEmpty()) {
            return Optional.of(ZoneOffset.UTC);
        }
        String zoneId = LEGACY_ALIASES.getOrDefault(name, name);
        return ZONE_IDS.contains(zoneId) && !zoneId.startsWith("SystemV/")
                ? Optional.of(ZoneId.of(zoneId))
                : Optional.empty();
    }
}
