package io.davit.admission.known;

import io.davit.model.GroupVersionKind;

/**
 * A set of cluster objects that policies read.
 *
 * @param namespace empty for all
 */
public record RequiredObjects(GroupVersionKind kind, String namespace) {

    /** Returns whether an object can be in both sets. */
    public boolean overlaps(RequiredObjects other) {
        return kind.equals(other.kind)
                && (namespace.isEmpty() || other.namespace.isEmpty() || namespace.equals(other.namespace));
    }

    @Override
    public String toString() {
        return kind.kind() + " objects" + (namespace.isEmpty() ? "" : " in the namespace " + namespace);
    }
}
