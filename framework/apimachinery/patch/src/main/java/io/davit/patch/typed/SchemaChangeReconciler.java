package io.davit.patch.typed;

import io.davit.patch.fields.FieldSet;
import io.davit.patch.fields.PathElement;
import org.jspecify.annotations.Nullable;

/**
 * Adapts the owned fields of a manager when a new schema makes a map or list atomic, or splits an atomic one.
 *
 * @see <a href="https://kubernetes.io/docs/reference/using-api/server-side-apply/#compatibility-across-toplogy-changes">Compatibility across topology changes</a>
 */
final class SchemaChangeReconciler {

    private SchemaChangeReconciler() {}

    static FieldSet reconcile(FieldSet fields, Type type) {
        FieldSet result = new FieldSet();
        for (PathElement element : fields.elements()) {
            FieldSet childFields = fields.below(element);
            String name = element.fieldName();
            Type inner = name == null ? type.itemType() : type.fieldType(name);
            if (childFields != null && isAtomic(inner)) {
                result.add(element);
                continue;
            }
            if (fields.has(element)) {
                result.add(element);
            }
            if (childFields != null) {
                result.fill(element).addAll(inner == null ? childFields : reconcile(childFields, inner));
            }
        }
        return result;
    }

    private static boolean isAtomic(@Nullable Type type) {
        if (type == null) {
            return false;
        }
        return switch (type.mergeMode(null)) {
            case MAP -> type.isAtomicMap();
            case LIST -> type.isAtomicList();
            case SCALAR -> false;
        };
    }
}
