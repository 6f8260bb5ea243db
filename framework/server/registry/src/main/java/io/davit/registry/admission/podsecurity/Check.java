package io.davit.registry.admission.podsecurity;

import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A Pod Security check, with one rule per policy version.
 *
 * @param id upstream's name, by which checks are ordered
 * @param level the lowest level that includes the check
 * @param overriddenId the ID of the lower-level check that this one overrides; empty if there is none
 * @param rulesByMinorVersion the rules, by the minor version that introduced them
 */
record Check(String id, Level level, String overriddenId, NavigableMap<Long, PodRule> rulesByMinorVersion) {

    static Check baseline(String id) {
        return new Check(id, Level.BASELINE, "", new TreeMap<>());
    }

    static Check restricted(String id) {
        return new Check(id, Level.RESTRICTED, "", new TreeMap<>());
    }

    Check withOverriddenCheckId(String other) {
        return new Check(id, level, other, rulesByMinorVersion);
    }

    /** Returns a copy with a rule that applies from the given version. */
    Check withRuleSince(long minor, PodRule rule) {
        NavigableMap<Long, PodRule> more = new TreeMap<>(rulesByMinorVersion);
        more.put(minor, rule);
        return new Check(id, level, overriddenId, more);
    }

    /** Returns the rule for a version, or null if the check did not exist yet. */
    @Nullable
    PodRule ruleFor(long minor) {
        Map.Entry<Long, PodRule> found = rulesByMinorVersion.floorEntry(minor);
        return found == null ? null : found.getValue();
    }
}
