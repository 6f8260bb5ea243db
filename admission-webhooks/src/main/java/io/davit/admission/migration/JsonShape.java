package io.davit.admission.migration;

import io.davit.model.json.Json;
import java.util.function.Function;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * What is known about a value before a policy runs. Kyverno's operators depend on the types of their operands, so the
 * more is known, the fewer cases the CEL needs.
 *
 * @param keyKind the kind of the keys of a map
 * @param childShapes returns the shape of a field by its name, or of any element or map value for the empty string
 * @param openApiAttributes the OpenAPI attributes of a built-in field
 */
record JsonShape(
        Kind kind,
        Presence presence,
        Kind keyKind,
        Function<String, JsonShape> childShapes,
        JsonNode openApiAttributes) {

    /** A value without a schema, which can be null or of any type. */
    static final JsonShape UNKNOWN = of(Kind.ANY, _ -> JsonShape.UNKNOWN).withPresence(Presence.NULLABLE);

    /** A field that its parent's type lacks. It is unknown, unless another possible parent has it. */
    static final JsonShape UNDEFINED = of(Kind.ANY).withPresence(Presence.NULLABLE);

    /** Text that may have wildcards, but has a meaning only if it is ASCII. */
    static final JsonShape ASCII_STRING = new JsonShape(
            Kind.STRING,
            Presence.OPTIONAL,
            Kind.STRING,
            _ -> UNDEFINED,
            Json.object().put("format", "ascii"));

    /** The JSON types, with the strings subdivided. */
    enum Kind {
        STRING,
        /** An ASCII string without wildcards, such as a name or a label value. */
        LITERAL,
        /** A string that has no wildcards and is not a quantity or duration, such as a value of an enum. */
        NAME,
        QUANTITY,
        INT_OR_STRING,
        NUMBER,
        BOOL,
        LIST,
        MAP,
        NULL,
        ANY;

        boolean isString() {
            return this == STRING || this == LITERAL || this == NAME || this == QUANTITY;
        }

        boolean isContainer() {
            return this == LIST || this == MAP;
        }

        Kind or(Kind other) {
            if (this == other) {
                return this;
            }
            if (isString() && other.isString()) {
                return this == STRING || other == STRING ? STRING : LITERAL;
            }
            return ANY;
        }
    }

    enum Presence {
        REQUIRED,
        OPTIONAL,
        /** The value can be null as well as missing. */
        NULLABLE
    }

    static JsonShape of(Kind kind) {
        return of(kind, _ -> UNDEFINED);
    }

    static JsonShape of(Kind kind, Function<String, JsonShape> children) {
        return new JsonShape(kind, Presence.OPTIONAL, Kind.STRING, children, Json.object());
    }

    static JsonShape listOf(JsonShape element) {
        return of(Kind.LIST, _ -> element);
    }

    static JsonShape union(Stream<JsonShape> shapes) {
        return shapes.reduce(JsonShape::or).orElseGet(() -> of(Kind.NULL));
    }

    /** Rejects an operation whose result in Kyverno depends on a type that no schema gives. */
    void requireKnown(String subject) {
        if (kind == Kind.LIST) {
            element().requireKnown(subject);
        } else if (kind == Kind.ANY && presence == Presence.NULLABLE) {
            throw new NotConvertibleException(
                    subject
                            + (equals(UNDEFINED)
                                    ? " uses a field that is not in the schema"
                                    : " depends on the type of a field; match specific kinds, and add CRDs that declare it to the files"));
        }
    }

    boolean isAsciiString() {
        return openApiAttributes.equals(ASCII_STRING.openApiAttributes);
    }

    JsonShape field(String name) {
        return childShapes.apply(name);
    }

    JsonShape element() {
        return field("");
    }

    JsonShape withPresence(Presence other) {
        return new JsonShape(kind, other, keyKind, childShapes, openApiAttributes);
    }

    JsonShape withKeyKind(Kind other) {
        return new JsonShape(kind, presence, other, childShapes, openApiAttributes);
    }

    JsonShape withField(String name, JsonShape shape) {
        return new JsonShape(
                kind, presence, keyKind, each -> each.equals(name) ? shape : field(each), openApiAttributes);
    }

    JsonShape withRequiredField(String name) {
        return withField(name, field(name).withPresence(Presence.REQUIRED));
    }

    /** Returns what holds for a value of either shape. */
    JsonShape or(JsonShape other) {
        if (kind == Kind.NULL || (equals(UNDEFINED) && other.kind != Kind.NULL)) {
            return other.asOptional();
        }
        if (other.kind == Kind.NULL || other.equals(UNDEFINED)) {
            return asOptional();
        }
        return new JsonShape(
                kind.or(other.kind),
                presence.compareTo(other.presence) > 0 ? presence : other.presence,
                keyKind.or(other.keyKind),
                name -> field(name).or(other.field(name)),
                openApiAttributes.isEmpty() ? other.openApiAttributes : openApiAttributes);
    }

    /** Returns the shape for a parent that can also be of a type without this field. */
    private JsonShape asOptional() {
        return presence == Presence.REQUIRED ? withPresence(Presence.OPTIONAL) : this;
    }
}
