package io.davit.rbac.usage;

import io.davit.rbac.Rule;

/**
 * A rule that somebody has.
 *
 * @param namespace where it holds; empty for everywhere
 * @param source where it comes from, for people: a method, or a line of a file
 */
public record HeldRule(Rule rule, String namespace, String source) {

    /** Whether it holds where this namespace is meant; the empty one is all namespaces at once, or none. */
    boolean holdsIn(String other) {
        return namespace.isEmpty() || namespace.equals(other);
    }
}
