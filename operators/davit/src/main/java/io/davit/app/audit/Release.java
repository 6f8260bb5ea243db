package io.davit.app.audit;

import java.util.Comparator;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A component version, without vendor suffixes. */
record Release(int major, int minor, int patch) implements Comparable<Release> {

    private static final Pattern VERSION = Pattern.compile("v?(\\d{1,4})\\.(\\d{1,4})(?:\\.(\\d{1,4}))?");
    private static final Comparator<Release> ORDER = Comparator.comparingInt(Release::major)
            .thenComparingInt(Release::minor)
            .thenComparingInt(Release::patch);

    /** Parses versions such as {@code v1.33.4-eks-1} and {@code 3.5.21-0}. */
    static Optional<Release> of(String text) {
        Matcher found = VERSION.matcher(text);
        if (!found.lookingAt()) {
            return Optional.empty();
        }
        return Optional.of(new Release(
                Integer.parseInt(found.group(1)),
                Integer.parseInt(found.group(2)),
                found.group(3) == null ? 0 : Integer.parseInt(found.group(3))));
    }

    /** Returns the minor release, such as {@code 1.33}. */
    String line() {
        return major + "." + minor;
    }

    boolean isBefore(Release other) {
        return compareTo(other) < 0;
    }

    @Override
    public int compareTo(Release other) {
        return ORDER.compare(this, other);
    }

    @Override
    public String toString() {
        return line() + "." + patch;
    }
}
