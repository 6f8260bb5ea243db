package io.davit.cel.value;

import io.davit.cel.Type;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Converts JSON to CEL values.
 *
 * @deprecated use {@link io.davit.cel.JsonValues}
 */
@Deprecated
public final class JsonValues {

    private JsonValues() {}

    public static Object plain(@Nullable JsonNode node) {
        return io.davit.cel.JsonValues.plain(node);
    }

    public static Object of(@Nullable JsonNode node, Type type) {
        return io.davit.cel.JsonValues.of(node, type);
    }
}
