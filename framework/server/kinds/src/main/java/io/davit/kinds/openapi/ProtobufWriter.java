package io.davit.kinds.openapi;

import io.davit.kinds.openapi.OpenApiProtobufLayout.FieldLayout;
import io.davit.kinds.protobuf.WireWriter;
import io.davit.model.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/**
 * Encodes an OpenAPI document as the protobuf messages that Kubernetes clients read, writing back to front. Keywords
 * without a protobuf field are omitted.
 */
final class ProtobufWriter {

    private static final int WIRE_TYPE_VARINT = 0;
    private static final int WIRE_TYPE_FIXED64 = 1;

    private final OpenApiProtobufLayout layout;
    private final WireWriter out = new WireWriter();

    private ProtobufWriter(OpenApiProtobufLayout layout) {
        this.layout = layout;
    }

    static byte[] write(JsonNode document, OpenApiVersion dialect) {
        ProtobufWriter writer = new ProtobufWriter(OpenApiProtobufLayout.of(dialect));
        writer.writeMessage("Document", document);
        return writer.out.toBytes();
    }

    private void writeMessage(String name, JsonNode value) {
        List<FieldLayout> fields = layout.fieldsOf(name);
        switch (fields.getFirst().key()) {
            case "choice" ->
                fields.stream()
                        .filter(field -> matchesCondition(field.condition(), value))
                        .findFirst()
                        .ifPresent(field -> writeField(field.number(), field.type(), value));
            case "list" -> writeElements(fields.getFirst(), value);
            default -> writeMembers(fields, value);
        }
    }

    private static boolean matchesCondition(String condition, JsonNode value) {
        int equals = condition.indexOf('=');
        if (equals > 0) {
            return value.path(condition.substring(0, equals)).asString("").equals(condition.substring(equals + 1));
        }
        return switch (condition) {
            case "$ref" -> value.has("$ref");
            case "boolean" -> value.isBoolean();
            case "number" -> value.isNumber();
            case "string" -> value.isString();
            default -> true;
        };
    }

    private void writeElements(FieldLayout field, JsonNode value) {
        if (!value.isArray()) {
            writeField(field.number(), field.type(), value);
            return;
        }
        for (int i = value.size() - 1; i >= 0; i--) {
            writeField(field.number(), field.type(), value.path(i));
        }
    }

    private void writeMembers(List<FieldLayout> fields, JsonNode value) {
        Set<String> declared = fields.stream().map(FieldLayout::key).collect(Collectors.toSet());
        for (int i = fields.size() - 1; i >= 0; i--) {
            FieldLayout field = fields.get(i);
            switch (field.key()) {
                case "*" -> writeAdditionalProperties(field, value, declared, false);
                case "x-*" -> writeAdditionalProperties(field, value, declared, true);
                default -> {
                    JsonNode member = value.get(field.key());
                    if (member == null || member.isNull()) {
                        continue;
                    }
                    if (field.repeated()) {
                        writeElements(field, member);
                    } else {
                        writeField(field.number(), field.type(), member);
                    }
                }
            }
        }
    }

    /** Writes each member that the layout does not list as a name-value message. */
    private void writeAdditionalProperties(
            FieldLayout field, JsonNode value, Set<String> declared, boolean extensions) {
        List<Map.Entry<String, JsonNode>> members = new ArrayList<>(value.properties());
        for (int i = members.size() - 1; i >= 0; i--) {
            String key = members.get(i).getKey();
            boolean extension = key.startsWith("x-") && declared.contains("x-*");
            if (extension == extensions && !declared.contains(key)) {
                int before = out.size();
                writeField(2, field.type(), members.get(i).getValue());
                writeStringField(1, key);
                out.writeLengthAndTag(field.number(), before);
            }
        }
    }

    private void writeField(int number, String type, JsonNode value) {
        switch (type) {
            case "string" -> writeStringField(number, value.asString(""));
            case "bool" -> {
                out.writeVarint(value.asBoolean(false) ? 1 : 0);
                out.writeTag(number, WIRE_TYPE_VARINT);
            }
            case "int64" -> {
                out.writeVarint(value.asLong(0));
                out.writeTag(number, WIRE_TYPE_VARINT);
            }
            case "double" -> {
                out.writeFixed64(Double.doubleToRawLongBits(value.asDouble(0)));
                out.writeTag(number, WIRE_TYPE_FIXED64);
            }
            case "any" -> {
                int before = out.size();
                // The field holds YAML, of which JSON is a subset.
                writeStringField(2, Json.text(value) + "\n");
                out.writeLengthAndTag(number, before);
            }
            default -> {
                if (canEncode(type, value)) {
                    int before = out.size();
                    writeMessage(type, value);
                    out.writeLengthAndTag(number, before);
                }
            }
        }
    }

    /** Returns whether the message type can hold the value. In v3, for example, a default cannot be an object. */
    private boolean canEncode(String type, JsonNode value) {
        List<FieldLayout> fields = layout.fieldsOf(type);
        return !fields.getFirst().key().equals("choice")
                || fields.stream().anyMatch(field -> matchesCondition(field.condition(), value));
    }

    private void writeStringField(int number, String text) {
        int before = out.size();
        out.writeString(text);
        out.writeLengthAndTag(number, before);
    }
}
