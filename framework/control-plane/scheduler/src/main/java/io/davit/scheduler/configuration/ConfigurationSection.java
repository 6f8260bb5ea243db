package io.davit.scheduler.configuration;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * An object within the configuration file.
 *
 * @param path the object's field path, for messages; empty for the root
 */
record ConfigurationSection(String path, JsonNode node) {

    ConfigurationSection {
        if (!node.isObject() && !node.isMissingNode() && !node.isNull()) {
            throw new ConfigurationException((path.isEmpty() ? "the file" : path) + " must be an object");
        }
    }

    ConfigurationException invalidFieldError(String field, String description) {
        return new ConfigurationException(pathOf(field) + " " + description);
    }

    String pathOf(String field) {
        return path.isEmpty() ? field : path + "." + field;
    }

    boolean has(String field) {
        return node.hasNonNull(field);
    }

    /** Rejects all other fields, which are misspelled or unsupported. */
    ConfigurationSection rejectUnknownFields(String... allowed) {
        Set<String> names = new TreeSet<>(Set.of(allowed));
        node.fieldNames().forEachRemaining(name -> {
            if (!names.contains(name)) {
                throw invalidFieldError(name, "is not supported; supported fields: " + String.join(", ", names));
            }
        });
        return this;
    }

    ConfigurationSection section(String field) {
        return new ConfigurationSection(pathOf(field), node.path(field));
    }

    List<ConfigurationSection> sections(String field) {
        JsonNode list = node.path(field);
        if (!list.isArray() && has(field)) {
            throw invalidFieldError(field, "must be a list");
        }
        List<ConfigurationSection> parts = new ArrayList<>();
        for (JsonNode each : list) {
            parts.add(new ConfigurationSection(pathOf(field) + "[" + parts.size() + "]", each));
        }
        return parts;
    }

    String getString(String field, String defaultValue) {
        JsonNode value = node.path(field);
        if (has(field) && !value.isTextual()) {
            throw invalidFieldError(field, "must be a string, not " + value);
        }
        return value.asText(defaultValue);
    }

    String getRequiredString(String field) {
        String value = getString(field, "");
        if (value.isEmpty()) {
            throw invalidFieldError(field, "is missing");
        }
        return value;
    }

    int getInt(String field, int defaultValue, int min, int max) {
        JsonNode value = node.path(field);
        if (!has(field)) {
            return defaultValue;
        }
        if (!value.canConvertToInt() || !value.isIntegralNumber() || value.intValue() < min || value.intValue() > max) {
            throw invalidFieldError(field, "must be an integer from %d to %d, not %s".formatted(min, max, value));
        }
        return value.intValue();
    }

    boolean getBoolean(String field) {
        JsonNode value = node.path(field);
        if (has(field) && !value.isBoolean()) {
            throw invalidFieldError(field, "must be true or false, not " + value);
        }
        return value.asBoolean(false);
    }
}
