package io.davit.kinds.generator;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/**
 * Appends the list of possible enum values to field descriptions. The value descriptions come from the overlay file if
 * it has the field, and otherwise from {@linkplain LegacyClientModels the legacy client models}: from the same field, or
 * from the only enum with the same values.
 */
final class EnumDescriptions {

    private final LegacyClientModels legacyModels;
    private final Map<String, Map<String, String>> valueDescriptionOverrides = new HashMap<>();
    private final Set<String> unusedOverrideKeys = new HashSet<>();

    EnumDescriptions(LegacyClientModels legacyModels, JsonNode valueDescriptionOverrides) {
        this.legacyModels = legacyModels;
        for (JsonNode entry : valueDescriptionOverrides) {
            Map<String, String> descriptionsByValue = new HashMap<>();
            entry.path("texts")
                    .properties()
                    .forEach(text -> descriptionsByValue.put(
                            text.getKey(), text.getValue().asString()));
            entry.path("fields")
                    .forEach(field -> this.valueDescriptionOverrides.put(field.asString(), descriptionsByValue));
        }
        unusedOverrideKeys.addAll(this.valueDescriptionOverrides.keySet());
    }

    /** Reads the sources on the class path and the overlay file. */
    static EnumDescriptions read() throws IOException {
        return new EnumDescriptions(LegacyClientModels.read(), OverlayFiles.readYaml("enum-texts.yaml"));
    }

    /**
     * Returns the description followed by the list of values.
     *
     * @throws IllegalStateException if neither source has the field
     */
    String appendEnumValues(String description, String definition, String field, List<String> values) {
        if (values.isEmpty()) {
            return description;
        }
        Map<String, String> descriptionsByValue = valueDescriptions(definition, field, new HashSet<>(values))
                .orElseThrow(() ->
                        new IllegalStateException("enum-texts.yaml has no entry for " + definition + "." + field));
        List<String> lines = new ArrayList<>();
        lines.add(description.isEmpty() ? "Possible enum values:" : description + "\n\nPossible enum values:");
        for (String value : values) {
            lines.add((" - `\"" + value + "\"` " + describeValue(descriptionsByValue, value)).stripTrailing());
        }
        return String.join("\n", lines);
    }

    /** Returns the overlay fields that were never looked up, or that the client models already describe. */
    Set<String> unusedOverrideKeys() {
        return Set.copyOf(unusedOverrideKeys);
    }

    private Optional<Map<String, String>> valueDescriptions(String definition, String field, Set<String> values) {
        String name = definition + "." + field;
        Map<String, String> overrides = valueDescriptionOverrides.get(name);
        Optional<Map<String, String>> documented = legacyModels.valueDescriptions(definition, field, values);
        if (overrides == null) {
            return documented;
        }
        if (documented.isEmpty()
                || values.stream()
                        .anyMatch(value ->
                                !describeValue(overrides, value).equals(describeValue(documented.get(), value)))) {
            unusedOverrideKeys.remove(name);
        }
        return Optional.of(overrides);
    }

    private static String describeValue(Map<String, String> descriptionsByValue, String value) {
        return descriptionsByValue.getOrDefault(value, "");
    }
}
