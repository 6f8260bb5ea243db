package io.davit.patch.diff;

import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * A change to one field.
 *
 * @param before null if the field was added
 * @param after null if the field was removed
 * @param sensitive whether the values must be redacted
 */
public record FieldChange(
        List<FieldPathSegment> path,
        @Nullable JsonNode before,
        @Nullable JsonNode after,
        boolean sensitive) {

    public FieldChange {
        path = List.copyOf(path);
    }

    FieldChange asRedacted() {
        return new FieldChange(path, before, after, true);
    }
}
