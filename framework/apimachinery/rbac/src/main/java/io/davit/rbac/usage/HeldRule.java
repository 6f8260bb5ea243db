package io.davit.rbac.usage;

import io.davit.rbac.Rule;

/**
 * A granted rule.
 *
 * @param namespace the namespace in which it applies, or empty for cluster-wide
 * @param source its human-readable origin, such as a method or a line of a file
 */
public record HeldRule(Rule rule, String namespace, String source) {

    /** Returns whether the rule applies in a namespace. The empty namespace means all namespaces or cluster scope. */
    public boolean appliesIn(String other) {
        return namespace.isEmpty() || namespace.equals(other);
    }
}
