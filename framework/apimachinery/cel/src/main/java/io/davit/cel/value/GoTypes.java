package io.davit.cel.value;

import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.Optional;

/** The Go type names of cel-go's values, which appear in some of its error messages. */
public final class GoTypes {

    private GoTypes() {}

    public static String of(Object value) {
        return switch (value) {
            case String ignored -> "types.String";
            case Long ignored -> "types.Int";
            case Unsigned ignored -> "types.Uint";
            case Double ignored -> "types.Double";
            case Boolean ignored -> "types.Bool";
            case Bytes ignored -> "types.Bytes";
            case Null ignored -> "types.Null";
            case OffsetDateTime ignored -> "types.Timestamp";
            case Duration ignored -> "types.Duration";
            case Optional<?> ignored -> "*types.Optional";
            case TypeName ignored -> "*types.Type";
            case Opaque opaque ->
                "cel." + opaque.typeName().substring(opaque.typeName().lastIndexOf('.') + 1);
            default -> value.getClass().getSimpleName();
        };
    }
}
