package io.davit.cel.check;

import dev.cel.common.types.CelKind;
import dev.cel.common.types.CelType;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Formats type names as cel-go does in messages. */
public final class TypeNames {

    private TypeNames() {}

    /** Returns the name used in type-check errors. */
    public static String format(CelType type) {
        String name = switch (type.kind()) {
            case TIMESTAMP -> "timestamp";
            case DURATION -> "duration";
            case ERROR -> "!error!";
            case NULL_TYPE -> "null";
            case DYN -> "dyn";
            case ANY -> "any";
            default -> type.name();
        };
        return formatWithParameters(name, type, TypeNames::format);
    }

    /** Formats a type as it is declared. */
    public static String declared(CelType type) {
        String name = switch (type.kind()) {
            case NULL_TYPE -> "null_type";
            case DYN -> "dyn";
            case ANY -> "google.protobuf.Any";
            default -> type.name();
        };
        return formatWithParameters(name, type, TypeNames::declared);
    }

    private static String formatWithParameters(String name, CelType type, Function<CelType, String> parameter) {
        return type.parameters().isEmpty() || type.kind() == CelKind.STRUCT
                ? name
                : type.parameters().stream().map(parameter).collect(Collectors.joining(", ", name + "(", ")"));
    }
}
