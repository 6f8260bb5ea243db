package io.davit.locations.health;

import java.time.Duration;
import java.util.Optional;

/** The rules for a source that was replaced or has collapsed in size, whose new backups would expire those with its data. */
public final class SourceChanges {

    /** How long the warning lasts, and the runs before and after the change are kept. */
    public static final Duration NOTICE = Duration.ofDays(7);

    private static final long MIN_COLLAPSE_BYTES = 1 << 20;
    private static final int COLLAPSE_FACTOR = 4;

    private SourceChanges() {}

    /** Describes a change in size if it is a collapse. */
    public static Optional<String> describeCollapse(long from, long to) {
        return from >= MIN_COLLAPSE_BYTES && to < from / COLLAPSE_FACTOR
                ? Optional.of("shrank from %d to %d KiB".formatted(from >> 10, to >> 10))
                : Optional.empty();
    }
}
