package io.davit.builtin.namespaces;

import io.davit.builtin.kind.SubresourceStrategy;
import io.davit.builtin.rules.Defaulting;
import io.davit.builtin.rules.Field;
import io.davit.model.error.FieldErrors;
import tools.jackson.databind.node.ObjectNode;

/** The strategy for a Namespace's {@code finalize} subresource, which changes {@code spec.finalizers}. */
final class NamespaceFinalizeStrategy extends SubresourceStrategy {

    NamespaceFinalizeStrategy(NamespaceStrategy namespace) {
        super(namespace);
    }

    @Override
    public void prepareForUpdate(ObjectNode object, ObjectNode old) {
        Defaulting.copyField("status", object, old);
    }

    @Override
    public void validateUpdate(ObjectNode object, ObjectNode old, FieldErrors errors) {
        Field.of(object)
                .get("spec", "finalizers")
                .items()
                .forEach(each -> NamespaceStrategy.validateFinalizer(each, errors));
    }
}
