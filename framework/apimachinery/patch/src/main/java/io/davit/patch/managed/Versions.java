package io.davit.patch.managed;

import io.davit.patch.fields.FieldSet;
import io.davit.patch.typed.Type;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** The API versions of a kind: their types, conversions and reset fields. */
public interface Versions {

    /** The type of the kind in a version; null where the kind has no such version any more. */
    @Nullable
    Type type(String apiVersion);

    /**
     * An object in another version.
     *
     * @throws io.davit.model.error.ApiException when it cannot be converted
     */
    ObjectNode convert(ObjectNode object, String from, String to);

    /** Returns the fields that this write cannot change, such as the status in a write to the main resource. */
    FieldSet reset(String apiVersion);
}
