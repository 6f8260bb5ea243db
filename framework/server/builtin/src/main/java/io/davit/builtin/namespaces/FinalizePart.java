package io.davit.builtin.namespaces;

import io.davit.builtin.kind.SubresourceStrategy;
import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.Fill;
import io.davit.model.error.FieldErrors;
import tools.jackson.databind.node.ObjectNode;

/** Writes through {@code finalize} of a namespace: the finalizers of its content. */
final class FinalizePart extends SubresourceStrategy {

    FinalizePart(NamespaceStrategy namespace) {
        super(namespace);
    }

    @Override
    public void prepareForUpdate(ObjectNode object, ObjectNode old) {
        Fill.keep("status", object, old);
    }

    @Override
    public void validateUpdate(ObjectNode object, ObjectNode old, FieldErrors errors) {
        Field.of(object).get("spec", "finalizers").items().forEach(each -> NamespaceStrategy.finalizer(each, errors));
    }
}
