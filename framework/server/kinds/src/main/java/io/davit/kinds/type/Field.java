package io.davit.kinds.type;

import io.davit.model.json.Json;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** A field of a Go struct. */
public final class Field {

    private final String name;
    private final GoType type;
    private final boolean serializedWhenEmpty;
    private final boolean required;
    private final int protobufNumber;
    private final String attributesJson;
    private volatile @Nullable JsonNode attributes;

    Field(
            String name,
            GoType type,
            boolean omitEmpty,
            boolean omitZero,
            boolean required,
            int protobufNumber,
            String attributesJson) {
        this.name = name;
        this.type = type;
        // Go's omitempty never leaves out a struct; only omitzero does.
        boolean struct = type instanceof StructType
                || (type instanceof GoType.Custom custom && custom.encoding() != GoType.CustomEncoding.JSON);
        this.serializedWhenEmpty = struct ? !omitZero : !omitEmpty;
        this.required = required;
        this.protobufNumber = protobufNumber;
        this.attributesJson = attributesJson;
    }

    /** Returns the JSON name, or {@code -} for an inlined struct. */
    public String name() {
        return name;
    }

    public GoType type() {
        return type;
    }

    public boolean isPointer() {
        return type instanceof GoType.Pointer;
    }

    /** Returns whether the field is serialized even if it is empty. */
    public boolean isSerializedWhenEmpty() {
        return serializedWhenEmpty;
    }

    /** Returns whether OpenAPI marks the field as required. */
    public boolean required() {
        return required;
    }

    /** Returns the protobuf field number, or 0 if the field is not in protobuf. */
    public int protobufNumber() {
        return protobufNumber;
    }

    public boolean isInline() {
        return name.equals("-");
    }

    /**
     * Returns the field's OpenAPI attributes, such as {@code listType}, {@code format} and {@code enum}. {@code
     * default3} and {@code enum3} apply to OpenAPI v3.
     */
    public JsonNode attributes() {
        JsonNode cached = attributes;
        if (cached == null) {
            cached = attributesJson.isEmpty() ? Json.object() : Json.parse(attributesJson);
            attributes = cached;
        }
        return cached;
    }

    /** Returns an attribute that is a list of strings; empty if it is absent. */
    public List<String> stringListAttribute(String attribute) {
        List<String> values = new ArrayList<>();
        attributes().path(attribute).forEach(element -> values.add(element.asString()));
        return values;
    }

    @Override
    public String toString() {
        return name + " " + type.displayName();
    }
}
