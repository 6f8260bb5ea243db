package io.davit.apiserver.transform;

import io.davit.apiserver.request.Query;
import io.davit.model.error.ApiException;
import io.davit.model.json.Json;

/** What a Table row includes in addition to its cells. */
enum IncludeObject {
    NONE,
    METADATA,
    OBJECT;

    /** Parses {@code includeObject}, which defaults to metadata. */
    static IncludeObject fromQuery(Query query) {
        String text = query.firstValue("includeObject");
        return switch (text) {
            case "", "Metadata" -> METADATA;
            case "None" -> NONE;
            case "Object" -> OBJECT;
            default ->
                throw ApiException.badRequest("Unable to convert to Table as requested: includeObject: Invalid value: "
                        + Json.quote(text) + ": must be 'Metadata', 'Object', 'None', or empty");
        };
    }
}
