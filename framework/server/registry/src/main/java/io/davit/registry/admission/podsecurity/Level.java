package io.davit.registry.admission.podsecurity;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The Pod Security levels, from least to most restrictive. */
public enum Level {
    PRIVILEGED,
    BASELINE,
    RESTRICTED;

    /** Parses a label value. Returns null for an unknown level. */
    static @Nullable Level parse(String label) {
        return switch (label) {
            case "privileged" -> PRIVILEGED;
            case "baseline" -> BASELINE;
            case "restricted" -> RESTRICTED;
            default -> null;
        };
    }

    boolean isStricterThan(Level other) {
        return compareTo(other) > 0;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
