package io.davit.patch.managed;

import io.davit.patch.fields.FieldSet;
import io.davit.patch.typed.Type;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** The API versions of a kind: their types, conversions and reset fields. */
public interface Versions {

    /** Returns the kind's type in a version, or null if that version no longer exists. */
    @Nullable
    Type type(String apiVersion);

    /**
     * Converts an object to another version.
     *
     * @throws io.davit.model.error.ApiException if the conversion fails
     */
    ObjectNode convert(ObjectNode object, String from, String to);

    /** Returns the fields that this write cannot change, such as the status in a write to the main resource. */
    FieldSet reset(String apiVersion);
}
