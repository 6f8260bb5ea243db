package io.davit.cel.value;

import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.Optional;

/** A type as a value: the result of {@code type(x)} or of a type identifier. */
public record TypeName(String name) {

    public static final TypeName BOOL = new TypeName("bool");
    public static final TypeName INT = new TypeName("int");
    public static final TypeName UINT = new TypeName("uint");
    public static final TypeName DOUBLE = new TypeName("double");
    public static final TypeName STRING = new TypeName("string");
    public static final TypeName BYTES = new TypeName("bytes");
    public static final TypeName NULL = new TypeName("null_type");
    public static final TypeName LIST = new TypeName("list");
    public static final TypeName MAP = new TypeName("map");
    public static final TypeName TYPE = new TypeName("type");
    public static final TypeName TIMESTAMP = new TypeName("google.protobuf.Timestamp");
    public static final TypeName DURATION = new TypeName("google.protobuf.Duration");
    public static final TypeName OPTIONAL = new TypeName("optional_type");

    /** Returns the type of a value, or {@code unknown} if it is not a CEL value. */
    public static TypeName of(Object value) {
        return switch (value) {
            case String ignored -> STRING;
            case Long ignored -> INT;
            case Boolean ignored -> BOOL;
            case Double ignored -> DOUBLE;
            case StructValue struct -> new TypeName(struct.typeName());
            case MapValue ignored -> MAP;
            case ListValue ignored -> LIST;
            case Null ignored -> NULL;
            case Unsigned ignored -> UINT;
            case Bytes ignored -> BYTES;
            case OffsetDateTime ignored -> TIMESTAMP;
            case Duration ignored -> DURATION;
            case TypeName ignored -> TYPE;
            case Optional<?> ignored -> OPTIONAL;
            case Opaque opaque -> new TypeName(opaque.typeName());
            default -> new TypeName("unknown");
        };
    }

    @Override
    public String toString() {
        return name;
    }
}
