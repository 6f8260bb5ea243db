package io.davit.patch.typed;

import io.davit.patch.fields.FieldSet;
import io.davit.patch.fields.PathElement;
import org.jspecify.annotations.Nullable;

/** Adds to a set the struct fields that it contains only through their descendants. */
final class NamedFields {

    private NamedFields() {}

    static FieldSet ensureNamedFieldsAreMembers(FieldSet fields, @Nullable Type type) {
        FieldSet result = new FieldSet();
        for (PathElement element : fields.elements()) {
            FieldSet childFields = fields.below(element);
            String name = element.fieldName();
            if (fields.has(element)
                    || (childFields != null && name != null && type != null && type.declaresField(name))) {
                result.add(element);
            }
            if (childFields != null) {
                Type inner = type == null ? null : name == null ? type.itemType() : type.fieldType(name);
                result.fill(element).addAll(ensureNamedFieldsAreMembers(childFields, inner));
            }
        }
        return result;
    }
}
