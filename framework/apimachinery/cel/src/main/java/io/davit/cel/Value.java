package io.davit.cel;

import io.davit.cel.value.MisplacedTypes;
import io.davit.cel.value.Null;
import io.davit.cel.value.ToJson;
import io.davit.cel.value.TypeName;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** The result of an expression. */
public final class Value {

    private final Object content;

    Value(Object content) {
        this.content = content;
    }

    /** Returns the internal representation, which can be passed to another expression as a variable. */
    Object content() {
        return content;
    }

    public boolean isTrue() {
        return content instanceof Boolean truth && truth;
    }

    public boolean isNull() {
        return content == Null.NULL;
    }

    /** Returns the value of a string, or null for any other type. */
    public @Nullable String text() {
        return content instanceof String text ? text : null;
    }

    /** Returns the name of the value's type, such as {@code int} or {@code map}. */
    public String typeName() {
        return TypeName.of(content).name();
    }

    /**
     * Converts the value to JSON: timestamps and durations as strings, bytes in Base64, and an empty optional as null.
     *
     * @throws IllegalStateException for a value without a JSON form, such as a type
     */
    public JsonNode toJson() {
        return ToJson.of(content);
    }

    /**
     * Returns an error for each nested object whose type name does not match its field path, as {@code Object.spec}
     * matches {@code spec} in {@code Object}.
     */
    public List<String> misplacedTypes() {
        return MisplacedTypes.in(content);
    }
}
