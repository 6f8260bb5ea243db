package io.davit.rbac.usage;

import java.util.List;

/**
 * The unused verbs of a rule on one resource.
 *
 * @param resource a resource or subresource such as {@code pods/log}, or a non-resource path with an empty group
 */
public record UnusedRight(HeldRule held, String group, String resource, List<String> verbs) {

    public UnusedRight {
        verbs = List.copyOf(verbs);
    }

    /** Returns whether the rule was entirely unused on this resource. */
    public boolean isWhole() {
        return verbs.size() == held.rule().verbs().size();
    }
}
