package io.davit.kinds.openapi;

import io.davit.kinds.openapi.MessageLayout.FieldLayout;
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

    private static final int VARINT = 0;
    private static final int FIXED64 = 1;

    private final MessageLayout layout;
    private final WireWriter out = new WireWriter();

    private ProtobufWriter(MessageLayout layout) {
        this.layout = layout;
    }

    static byte[] write(JsonNode document, Dialect dialect) {
        ProtobufWriter writer = new ProtobufWriter(MessageLayout.of(dialect));
        writer.writeMessage("Document", document);
        return writer.out.toBytes();
    }

    private void writeMessage(String name, JsonNode value) {
        List<FieldLayout> slots = layout.message(name);
        switch (slots.getFirst().key()) {
            case "choice" ->
                slots.stream()
                        .filter(slot -> matchesCondition(slot.condition(), value))
                        .findFirst()
                        .ifPresent(slot -> writeField(slot.number(), slot.type(), value));
            case "list" -> writeElements(slots.getFirst(), value);
            default -> writeMembers(slots, value);
        }
    }

    private static boolean matchesCondition(String test, JsonNode value) {
        int equals = test.indexOf('=');
        if (equals > 0) {
            return value.path(test.substring(0, equals)).asString("").equals(test.substring(equals + 1));
        }
        return switch (test) {
            case "$ref" -> value.has("$ref");
            case "boolean" -> value.isBoolean();
            case "number" -> value.isNumber();
            case "string" -> value.isString();
            default -> true;
        };
    }

    private void writeElements(FieldLayout slot, JsonNode value) {
        if (!value.isArray()) {
            writeField(slot.number(), slot.type(), value);
            return;
        }
        for (int i = value.size() - 1; i >= 0; i--) {
            writeField(slot.number(), slot.type(), value.path(i));
        }
    }

    private void writeMembers(List<FieldLayout> slots, JsonNode value) {
        Set<String> declared = slots.stream().map(FieldLayout::key).collect(Collectors.toSet());
        for (int i = slots.size() - 1; i >= 0; i--) {
            FieldLayout slot = slots.get(i);
            switch (slot.key()) {
                case "*" -> writeAdditional(slot, value, declared, false);
                case "x-*" -> writeAdditional(slot, value, declared, true);
                default -> {
                    JsonNode member = value.get(slot.key());
                    if (member == null || member.isNull()) {
                        continue;
                    }
                    if (slot.repeated()) {
                        writeElements(slot, member);
                    } else {
                        writeField(slot.number(), slot.type(), member);
                    }
                }
            }
        }
    }

    /** Writes each member that the layout does not list as a name-value message. */
    private void writeAdditional(FieldLayout slot, JsonNode value, Set<String> declared, boolean extensions) {
        List<Map.Entry<String, JsonNode>> members = new ArrayList<>(value.properties());
        for (int i = members.size() - 1; i >= 0; i--) {
            String key = members.get(i).getKey();
            boolean extension = key.startsWith("x-") && declared.contains("x-*");
            if (extension == extensions && !declared.contains(key)) {
                int before = out.size();
                writeField(2, slot.type(), members.get(i).getValue());
                writeText(1, key);
                out.writeLengthAndTag(slot.number(), before);
            }
        }
    }

    private void writeField(int number, String type, JsonNode value) {
        switch (type) {
            case "string" -> writeText(number, value.asString(""));
            case "bool" -> {
                out.writeVarint(value.asBoolean(false) ? 1 : 0);
                out.writeTag(number, VARINT);
            }
            case "int64" -> {
                out.writeVarint(value.asLong(0));
                out.writeTag(number, VARINT);
            }
            case "double" -> {
                out.writeFixed64(Double.doubleToRawLongBits(value.asDouble(0)));
                out.writeTag(number, FIXED64);
            }
            case "any" -> {
                int before = out.size();
                // The field holds YAML, of which JSON is a subset.
                writeText(2, Json.text(value) + "\n");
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
        List<FieldLayout> slots = layout.message(type);
        return !slots.getFirst().key().equals("choice")
                || slots.stream().anyMatch(slot -> matchesCondition(slot.condition(), value));
    }

    private void writeText(int number, String text) {
        int before = out.size();
        out.writeString(text);
        out.writeLengthAndTag(number, before);
    }
}
