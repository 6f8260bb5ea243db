package io.davit.admission.migration;

import io.davit.kinds.type.Field;
import io.davit.kinds.type.GoType;
import io.davit.kinds.type.StructType;
import io.davit.kinds.type.TypeTable;
import io.davit.model.json.Json;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * What is known about a value before a policy runs. Kyverno's operators depend on the types of their operands, so the
 * more is known, the fewer cases the CEL needs.
 *
 * @param children returns the shape of a field by its name, or of any element or map value for the empty string
 * @param facts the OpenAPI attributes of a built-in field
 */
record Shape(Kind kind, Presence presence, Function<String, Shape> children, JsonNode facts) {

    static final Shape ANY = of(Kind.ANY);

    private static final Pattern NAME_FIELD =
            Pattern.compile("name|namespace|kind|apiVersion|uid|image|add|drop|.*Name");
    private static final Set<String> LABEL_FIELDS = Set.of("labels", "matchLabels", "nodeSelector", "selector");

    /** The JSON types, with the strings subdivided. */
    enum Kind {
        STRING,
        /** A string without wildcards, such as a label value. */
        LITERAL,
        /** A string that has no wildcards and is not an amount. */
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
        /** The value is serialized as null if it is not set. */
        NULLABLE
    }

    static Shape of(Kind kind) {
        return of(kind, _ -> of(Kind.ANY));
    }

    static Shape of(Kind kind, Function<String, Shape> children) {
        return new Shape(kind, Presence.OPTIONAL, children, Json.object());
    }

    static Shape listOf(Shape element) {
        return of(Kind.LIST, _ -> element);
    }

    static Shape union(Stream<Shape> shapes) {
        return shapes.reduce(Shape::or).orElseGet(() -> of(Kind.NULL));
    }

    static Shape ofBuiltIn(StructType type) {
        Shape shape = ofType(type, "");
        for (String name : List.of("metadata", "spec")) {
            Field field = type.field(name);
            if (field != null && field.isAlwaysWritten()) {
                shape = shape.requiring(name);
            }
        }
        return shape.requiring("kind").requiring("apiVersion");
    }

    /** Returns the shape of a custom resource, whose OpenAPI schema may be missing. */
    static Shape ofCustom(JsonNode schema) {
        Shape name = of(Kind.NAME).with(Presence.REQUIRED);
        return of(Kind.MAP, ofSchema(schema).children)
                .withField(
                        "metadata",
                        ofType(TypeTable.get().meta("ObjectMeta"), "").with(Presence.REQUIRED))
                .withField("kind", name)
                .withField("apiVersion", name);
    }

    private static Shape ofSchema(JsonNode schema) {
        Shape shape = switch (schema.path("type").asString("")) {
            case "string" -> of(Kind.STRING);
            case "integer", "number" -> of(Kind.NUMBER);
            case "boolean" -> of(Kind.BOOL);
            case "array" -> listOf(ofSchema(schema.path("items")));
            case "object" ->
                of(
                        Kind.MAP,
                        name -> ofSchema(
                                schema.has("properties")
                                        ? schema.path("properties").path(name)
                                        : schema.path("additionalProperties")));
            default -> ANY;
        };
        return schema.path("nullable").asBoolean(false) ? shape.with(Presence.NULLABLE) : shape;
    }

    private static Shape ofType(GoType type, String name) {
        return switch (type) {
            case GoType.Pointer pointer -> ofType(pointer.target(), name);
            case GoType.ListOf list -> listOf(ofType(list.element(), name));
            case GoType.MapOf map ->
                of(Kind.MAP, _ -> LABEL_FIELDS.contains(name) ? of(Kind.LITERAL) : ofType(map.value(), ""));
            case StructType struct -> of(Kind.MAP, field -> ofField(struct.field(field)));
            case GoType.Bytes _ -> of(Kind.LITERAL);
            case GoType.Any _ -> ANY;
            case GoType.Basic basic ->
                of(
                        switch (basic.primitive()) {
                            case BOOL -> Kind.BOOL;
                            case STRING -> NAME_FIELD.matcher(name).matches() ? Kind.NAME : Kind.STRING;
                            case INT32, INT64, FLOAT64 -> Kind.NUMBER;
                        });
            case GoType.Custom custom ->
                of(
                        switch (custom.form()) {
                            case QUANTITY -> Kind.QUANTITY;
                            case INT_OR_STRING -> Kind.INT_OR_STRING;
                            default -> Kind.ANY;
                        });
        };
    }

    private static Shape ofField(@Nullable Field field) {
        if (field == null) {
            return ANY;
        }
        Shape shape = ofType(field.type(), field.name());
        Presence presence = Presence.OPTIONAL;
        if (field.isAlwaysWritten() && field.required()) {
            presence = Presence.REQUIRED;
        } else if (field.isAlwaysWritten() && (field.pointer() || shape.kind == Kind.LIST)) {
            presence = Presence.NULLABLE;
        }
        boolean enumerated = shape.kind.isString()
                && (field.facts().has("enum") || field.facts().has("enum3"));
        return new Shape(enumerated ? Kind.NAME : shape.kind, presence, shape.children, field.facts());
    }

    Shape field(String name) {
        return children.apply(name);
    }

    Shape element() {
        return field("");
    }

    Shape with(Presence other) {
        return new Shape(kind, other, children, facts);
    }

    Shape withField(String name, Shape shape) {
        return new Shape(kind, presence, each -> each.equals(name) ? shape : field(each), facts);
    }

    Shape requiring(String name) {
        return withField(name, field(name).with(Presence.REQUIRED));
    }

    /** Returns what holds for a value of either shape. */
    Shape or(Shape other) {
        if (kind == Kind.NULL || other.kind == Kind.NULL) {
            return kind == Kind.NULL ? other : this;
        }
        return new Shape(
                kind.or(other.kind),
                presence.compareTo(other.presence) > 0 ? presence : other.presence,
                name -> field(name).or(other.field(name)),
                facts.isEmpty() ? other.facts : facts);
    }
}
