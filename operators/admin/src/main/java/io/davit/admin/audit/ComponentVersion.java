package io.davit.admin.audit;

import java.util.Comparator;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A component version, without vendor suffixes. */
record ComponentVersion(int major, int minor, int patch) implements Comparable<ComponentVersion> {

    private static final Pattern VERSION_PATTERN = Pattern.compile("v?(\\d{1,4})\\.(\\d{1,4})(?:\\.(\\d{1,4}))?");
    private static final Comparator<ComponentVersion> COMPARATOR = Comparator.comparingInt(ComponentVersion::major)
            .thenComparingInt(ComponentVersion::minor)
            .thenComparingInt(ComponentVersion::patch);

    /** Parses versions such as {@code v1.33.4-eks-1} and {@code 3.5.21-0}. */
    static Optional<ComponentVersion> parse(String text) {
        Matcher matcher = VERSION_PATTERN.matcher(text);
        if (!matcher.lookingAt()) {
            return Optional.empty();
        }
        return Optional.of(new ComponentVersion(
                Integer.parseInt(matcher.group(1)),
                Integer.parseInt(matcher.group(2)),
                matcher.group(3) == null ? 0 : Integer.parseInt(matcher.group(3))));
    }

    /** Returns the minor release, such as {@code 1.33}. */
    String minorRelease() {
        return major + "." + minor;
    }

    boolean isBefore(ComponentVersion other) {
        return compareTo(other) < 0;
    }

    @Override
    public int compareTo(ComponentVersion other) {
        return COMPARATOR.compare(this, other);
    }

    @Override
    public String toString() {
        return minorRelease() + "." + patch;
    }
}
