package io.davit.generator.crd;

import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn;
import io.fabric8.crd.generator.annotation.PrinterColumn;
import io.fabric8.crd.generator.annotation.PrinterColumnFormat;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceColumnDefinition;
import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaProps;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Builds the printer columns for {@code kubectl get}: {@code Ready} if Davit fills it, the declared columns sorted by path, and {@code
 * Age}.
 */
final class PrinterColumns {

    private static final Set<String> SCALAR_TYPES = Set.of("string", "integer", "number", "boolean");

    private PrinterColumns() {}

    static List<CustomResourceColumnDefinition> read(
            Class<?> kind, FieldIndex fieldIndex, boolean hasStandardConditions) {
        Map<String, CustomResourceColumnDefinition> declared = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        for (AdditionalPrinterColumn column : kind.getAnnotationsByType(AdditionalPrinterColumn.class)) {
            declared.put(column.jsonPath(), toColumnDefinition(column));
        }
        fieldIndex
                .findAnnotated(PrinterColumn.class)
                .forEach((path, column) -> declared.put(path, newColumn(path, column, fieldIndex.schemaAt(path))));

        List<CustomResourceColumnDefinition> all = new ArrayList<>(declared.values());
        if (hasStandardConditions
                && all.stream().noneMatch(column -> column.getName().equalsIgnoreCase("Ready"))) {
            all.addFirst(newColumn("Ready", ".status.conditions[?(@.type==\"Ready\")].status", "string"));
        }
        if (all.stream().noneMatch(column -> column.getName().equalsIgnoreCase("Age"))) {
            all.add(newColumn("Age", ".metadata.creationTimestamp", "date"));
        }
        return all;
    }

    private static CustomResourceColumnDefinition newColumn(String name, String path, String type) {
        return new CustomResourceColumnDefinition(null, null, path, name, null, type);
    }

    private static CustomResourceColumnDefinition toColumnDefinition(AdditionalPrinterColumn column) {
        return new CustomResourceColumnDefinition(
                emptyToNull(column.getDescription()),
                formatOrNull(column.format()),
                column.jsonPath(),
                column.name().isEmpty() ? defaultName(column.jsonPath()) : column.name(),
                priorityOrNull(column.priority()),
                column.type().getValue());
    }

    private static CustomResourceColumnDefinition newColumn(String path, PrinterColumn column, JSONSchemaProps schema) {
        return new CustomResourceColumnDefinition(
                schema.getDescription(),
                formatOrNull(column.format()),
                path,
                column.name().isEmpty() ? defaultName(path) : column.name(),
                priorityOrNull(column.priority()),
                schema.getType() != null && SCALAR_TYPES.contains(schema.getType()) ? schema.getType() : "string");
    }

    private static String defaultName(String path) {
        return path.substring(path.lastIndexOf('.') + 1).toUpperCase(Locale.ROOT);
    }

    /** The API server does not store the default, so a GitOps tool would report it as a difference. */
    private static @Nullable Integer priorityOrNull(int priority) {
        return priority == 0 ? null : priority;
    }

    private static @Nullable String formatOrNull(PrinterColumnFormat format) {
        return emptyToNull(format.getValue());
    }

    private static @Nullable String emptyToNull(@Nullable String text) {
        return text == null || text.isEmpty() ? null : text;
    }
}
