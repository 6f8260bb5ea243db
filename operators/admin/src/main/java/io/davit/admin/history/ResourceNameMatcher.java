package io.davit.admin.history;

import java.util.Collection;
import java.util.Locale;

/**
 * Matches a resource name typed by a user: a plural, singular, kind or short name, optionally followed by {@code
 * .group} or {@code .version.group}.
 */
public final class ResourceNameMatcher {

    /** The rank of a resource that does not match. */
    public static final int NO_MATCH_RANK = 3;

    private final String name;
    private final String group;

    public ResourceNameMatcher(String requested) {
        int dot = requested.indexOf('.');
        this.name = (dot < 0 ? requested : requested.substring(0, dot)).toLowerCase(Locale.ROOT);
        this.group = dot < 0 ? "" : requested.substring(dot + 1);
    }

    /** Returns whether the name can refer to a resource in this group and version. */
    public boolean matchesGroupVersion(String group, String version) {
        return this.group.isEmpty()
                || this.group.equals(group)
                || this.group.equals(version)
                || this.group.equals(version + "." + group);
    }

    /** Ranks a match; lower is better. A plural beats a singular, which beats a short name. */
    public int rank(String plural, String singular, String kind, Collection<String> shortNames) {
        if (plural.equals(name)) {
            return 0;
        }
        if (singular.equals(name) || kind.toLowerCase(Locale.ROOT).equals(name)) {
            return 1;
        }
        return shortNames.contains(name) ? 2 : NO_MATCH_RANK;
    }
}
