package io.davit.test.ending;

import com.fasterxml.jackson.databind.JsonNode;
import io.davit.operator.runtime.state.StateAnnotation;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Extracts the comparable state of an object, omitting the fields that the API server generates. */
public final class ClusterObject {

    private static final Set<String> COMPARED_METADATA_FIELDS = Set.of("labels", "annotations", "finalizers");

    private ClusterObject() {}

    /**
     * @param name the object's name, with its namespace if that is not the run's own
     * @param object the object as the API server returns it
     */
    public static Item of(String name, JsonNode object) {
        Map<String, String> fields = new TreeMap<>();
        boolean isSecret = object.path("kind").asText().equals("Secret");
        object.properties().forEach(field -> {
            switch (field.getKey()) {
                case "apiVersion", "kind" -> {}
                case "metadata" -> addMetadata(field.getValue(), fields);
                case "data" -> {
                    if (isSecret) {
                        field.getValue()
                                .properties()
                                .forEach(each -> fields.put(
                                        ".data." + each.getKey(),
                                        decodeBase64Text(each.getValue().asText())));
                    } else {
                        addFields(".data", field.getValue(), fields);
                    }
                }
                default -> addFields("." + field.getKey(), field.getValue(), fields);
            }
        });
        // The ciphertext is random, and a crash is meant to use up an attempt of a task.
        fields.keySet()
                .removeIf(path -> path.startsWith(".metadata.annotations.") && StateAnnotation.isBookkeeping(path));
        // These digests cover the run's namespace.
        fields.keySet()
                .removeIf(path -> path.endsWith("/target-resource-hash") || path.endsWith("/target-owner-digest"));
        fields.keySet()
                .removeIf(path -> path.contains("/StateRecorded].")
                        || path.contains("AttemptFailed].")
                        || path.endsWith("ExternalState].reason"));
        fields.replaceAll((path, value) ->
                path.endsWith("Succeeded].message") ? value.replaceFirst("^\\[failed attempts: \\d+] ", "") : value);
        return new Item(object.path("kind").asText(), name, fields, isSecret);
    }

    private static void addMetadata(JsonNode metadata, Map<String, String> fields) {
        metadata.properties().stream()
                .filter(field -> COMPARED_METADATA_FIELDS.contains(field.getKey()))
                .forEach(field -> addFields(".metadata." + field.getKey(), field.getValue(), fields));
        metadata.path("ownerReferences")
                .forEach(owner -> fields.put(
                        ".metadata.ownerReferences[%s]"
                                .formatted(owner.path("kind").asText()),
                        owner.path("name").asText()));
        if (metadata.has("deletionTimestamp")) {
            fields.put(".metadata.deletionTimestamp", "set");
        }
    }

    private static void addFields(String path, JsonNode value, Map<String, String> fields) {
        if (value.isObject()) {
            value.properties().forEach(field -> {
                if (!field.getKey().equals("observedGeneration")) {
                    addFields(path + "." + field.getKey(), field.getValue(), fields);
                }
            });
        } else if (value.isArray()) {
            int index = 0;
            for (JsonNode each : value) {
                String type =
                        path.equals(".status.conditions") ? each.path("type").asText() : "";
                addFields(path + "[" + (type.isEmpty() ? index : type) + "]", each, fields);
                index++;
            }
        } else {
            fields.put(path, value.asText());
        }
    }

    /** Decodes Base64 that holds text, so that the value can be matched elsewhere. */
    private static String decodeBase64Text(String base64) {
        byte[] bytes = Base64.getDecoder().decode(base64);
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString();
        } catch (CharacterCodingException e) {
            return base64;
        }
    }
}
