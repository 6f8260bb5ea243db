package io.davit.generator.chart;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.Map;

/** Adds values to a chart's {@code values.yaml} and to its schema, which rejects unknown ones. */
public final class ChartValues {

    private static final String EXTRA_VALUES_FILE = "values.extra.yaml";
    private static final String EXTRA_SCHEMA_FILE = "values.extra.schema.json";
    private static final String SCHEMA_PROPERTIES_OPENING = "\n  \"properties\": {\n";

    private ChartValues() {}

    /** Merges {@code values.extra.yaml} and {@code values.extra.schema.json} into the chart's values and schema, and removes them from the files. */
    public static void mergeExtraValuesAndSchema(Map<String, String> files) {
        String values = files.remove(EXTRA_VALUES_FILE);
        String schema = files.remove(EXTRA_SCHEMA_FILE);
        if (values == null && schema == null) {
            return;
        }
        if (values == null || schema == null || !isNonEmptyJsonObject(schema)) {
            throw new IllegalArgumentException(
                    "chart: additional values require both %s and %s, a JSON object with the schema of each value by its name"
                            .formatted(EXTRA_VALUES_FILE, EXTRA_SCHEMA_FILE));
        }
        appendValuesAndSchemas(files, values, schema);
    }

    /**
     * @param schemas a JSON object that maps each value's name to its schema
     */
    static void appendValuesAndSchemas(Map<String, String> files, String values, String schemas) {
        String schema = files.getOrDefault("values.schema.json", "");
        if (!schema.contains(SCHEMA_PROPERTIES_OPENING)) {
            throw new IllegalArgumentException(
                    "chart: %s extends only the generated values.schema.json".formatted(EXTRA_SCHEMA_FILE));
        }
        String properties = schemas.substring(schemas.indexOf('{') + 1, schemas.lastIndexOf('}'))
                .strip();
        files.merge("values.yaml", "\n" + values, String::concat);
        files.put(
                "values.schema.json",
                schema.replace(
                        SCHEMA_PROPERTIES_OPENING, SCHEMA_PROPERTIES_OPENING + ("  " + properties + ",").indent(2)));
    }

    private static boolean isNonEmptyJsonObject(String json) {
        try {
            var tree = new ObjectMapper().readTree(json);
            return tree.isObject() && !tree.isEmpty();
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException(
                    "chart: " + EXTRA_SCHEMA_FILE + " is not JSON: " + e.getOriginalMessage(), e);
        }
    }
}
