package io.davit.kinds.openapi;

import io.davit.kinds.type.GoType;
import java.util.Optional;

/** Maps Go types to the types of query parameters. */
final class QueryParameterTypes {

    private QueryParameterTypes() {}

    /**
     * Returns the parameter type, or empty if the type is not documented as a query parameter. A list has its element's
     * type, because it is sent by repeating the parameter.
     */
    static Optional<String> parameterType(GoType type) {
        return switch (type) {
            case GoType.Basic basic ->
                Optional.of(
                        switch (basic.primitive()) {
                            case BOOL -> "boolean";
                            case INT32, INT64 -> "integer";
                            case FLOAT64 -> "number";
                            case STRING -> "string";
                        });
            case GoType.Pointer pointer -> parameterType(pointer.target());
            case GoType.ListOf list -> parameterType(list.element());
            default -> Optional.empty();
        };
    }
}
