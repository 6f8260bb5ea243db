package io.davit.admission.known;

import io.davit.admission.manifest.Manifest;
import io.davit.model.GroupVersionKind;
import io.davit.model.meta.Meta;
import tools.jackson.databind.node.ObjectNode;

/**
 * A set of cluster objects that policies read.
 *
 * @param namespace empty for all
 */
public record RequiredObjects(GroupVersionKind kind, String namespace) {

    /** Returns whether an object is in the set. The namespace does not restrict a cluster-scoped kind. */
    public boolean contains(ObjectNode object) {
        String own = Meta.of(object).namespace();
        return Manifest.kindOf(object).equals(kind) && (namespace.isEmpty() || own.isEmpty() || own.equals(namespace));
    }
}
