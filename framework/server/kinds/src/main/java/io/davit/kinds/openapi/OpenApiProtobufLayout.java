package io.davit.kinds.openapi;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The protobuf layout of OpenAPI documents, read from the {@code .messages} resources in this package. */
final class OpenApiProtobufLayout {

    /**
     * A field of a message.
     *
     * @param key the JSON key; {@code *}, {@code x-*}, {@code list} and {@code choice} have special meanings
     * @param condition the condition that selects a choice; otherwise empty
     * @param type a message name or a scalar type
     */
    record FieldLayout(String key, String condition, String type, boolean repeated, int number) {}

    private final Map<String, List<FieldLayout>> fieldsByMessage = new HashMap<>();

    private OpenApiProtobufLayout(String text) {
        List<FieldLayout> fields = new ArrayList<>();
        for (String line : text.lines().toList()) {
            String[] words = line.trim().split(" +");
            switch (words[0]) {
                case "#", "" -> {}
                case "message" -> {
                    fields = new ArrayList<>();
                    fieldsByMessage.put(words[1], fields);
                }
                case "choice" ->
                    fields.add(new FieldLayout("choice", words[1], words[2], false, Integer.parseInt(words[3])));
                default -> {
                    boolean repeated = words[1].startsWith("[]");
                    String type = repeated ? words[1].substring(2) : words[1];
                    fields.add(new FieldLayout(words[0], "", type, repeated, Integer.parseInt(words[2])));
                }
            }
        }
    }

    static OpenApiProtobufLayout of(OpenApiVersion dialect) {
        String file = dialect == OpenApiVersion.V2 ? "openapi-v2.messages" : "openapi-v3.messages";
        try (InputStream in = OpenApiProtobufLayout.class.getResourceAsStream(file)) {
            if (in == null) {
                throw new IllegalStateException(file + " is missing");
            }
            return new OpenApiProtobufLayout(new String(in.readAllBytes(), StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    List<FieldLayout> fieldsOf(String name) {
        List<FieldLayout> fields = fieldsByMessage.get(name);
        if (fields == null) {
            throw new IllegalArgumentException("unknown protobuf message " + name);
        }
        return fields;
    }
}
