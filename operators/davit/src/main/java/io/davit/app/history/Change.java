package io.davit.app.history;

import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * A change to one field.
 *
 * @param before null if the field was added
 * @param after null if the field was removed
 * @param secret whether the values must be redacted
 */
record Change(
        List<Step> path,
        @Nullable JsonNode before,
        @Nullable JsonNode after,
        boolean secret) {

    Change {
        path = List.copyOf(path);
    }

    Change kept() {
        return new Change(path, before, after, true);
    }
}
