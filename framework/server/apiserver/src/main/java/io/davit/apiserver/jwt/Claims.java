package io.davit.apiserver.jwt;

import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** Reads claims. */
final class Claims {

    private Claims() {}

    static String readString(JsonNode claims, String name) {
        JsonNode claim = claims.path(name);
        if (!claim.isString()) {
            throw new InvalidTokenException(
                    "the claim " + name + (claim.isMissingNode() ? " is missing" : " is not a string"));
        }
        return claim.asString();
    }

    /** Reads a string or a list of strings. A null, empty or missing value yields an empty list. */
    static List<String> readStrings(JsonNode value, String description) {
        if (value.isMissingNode() || value.isNull()) {
            return List.of();
        }
        List<String> strings = new ArrayList<>();
        for (JsonNode each : value.isArray() ? value : List.of(value)) {
            if (!each.isString()) {
                throw new InvalidTokenException(description + " is neither a string nor a list of strings");
            }
            if (!each.asString().isEmpty()) {
                strings.add(each.asString());
            }
        }
        return strings;
    }
}
