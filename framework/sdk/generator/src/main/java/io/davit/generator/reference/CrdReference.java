package io.davit.generator.reference;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinitionSpec;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinitionVersion;
import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaProps;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Lists the fields of each served version of CRDs.
 *
 * @param namedTypes returns the Markdown for a type that is documented elsewhere, given a location such as {@code
 *     cronjobs.example.com/v1.spec.env[*]} and its schema
 * @param undocumented receives each location without a description
 */
public record CrdReference(
        BiFunction<String, JSONSchemaProps, Optional<String>> namedTypes, Consumer<String> undocumented) {

    public String render(List<CustomResourceDefinition> crds) {
        return crds.stream()
                .flatMap(crd -> crd.getSpec().getVersions().stream()
                        .filter(version -> Boolean.TRUE.equals(version.getServed()) && version.getSchema() != null)
                        .map(version -> renderSection(crd, version)))
                .collect(Collectors.joining("", "`kubectl explain` shows the same descriptions.\n\n", ""));
    }

    private String renderSection(CustomResourceDefinition crd, CustomResourceDefinitionVersion version) {
        CustomResourceDefinitionSpec spec = crd.getSpec();
        String location = crd.getMetadata().getName() + "/" + version.getName();
        JSONSchemaProps root = version.getSchema().getOpenAPIV3Schema();
        return "## %s\n\n%s\n\nAPI version `%s/%s`%s, resource `%s`, scope `%s`.\n\n%s"
                .formatted(
                        spec.getNames().getKind() + (spec.getVersions().size() > 1 ? " " + version.getName() : ""),
                        describe(location, root),
                        spec.getGroup(),
                        version.getName(),
                        Boolean.TRUE.equals(version.getDeprecated()) ? " (deprecated)" : "",
                        spec.getNames().getPlural(),
                        spec.getScope(),
                        MarkdownText.table(
                                List.of("Field", "Type", "Default", "Description"), fieldRows(location, "", root)));
    }

    private Stream<List<String>> fieldRows(String location, String prefix, JSONSchemaProps schema) {
        if (elementsOf(schema) instanceof JSONSchemaProps elements) {
            return fieldRows(location + "[*]", prefix + (schema.getItems() != null ? "[]" : ".*"), elements);
        }
        if (namedTypes.apply(location, schema).isPresent()) {
            return Stream.empty();
        }
        return schema.getProperties().entrySet().stream().flatMap(entry -> {
            String path = prefix.isEmpty() ? entry.getKey() : prefix + "." + entry.getKey();
            String fieldLocation = location + "." + entry.getKey();
            JSONSchemaProps field = entry.getValue();
            List<String> row = List.of(
                    MarkdownText.code(path),
                    typeName(fieldLocation, field),
                    schema.getRequired().contains(entry.getKey()) ? "required" : formatDefault(field),
                    describe(fieldLocation, field));
            return Stream.concat(Stream.of(row), fieldRows(fieldLocation, path, field));
        });
    }

    private static @Nullable JSONSchemaProps elementsOf(JSONSchemaProps schema) {
        if (schema.getItems() != null) {
            return schema.getItems().getSchema();
        }
        return schema.getAdditionalProperties() == null
                ? null
                : schema.getAdditionalProperties().getSchema();
    }

    private String describe(String location, JSONSchemaProps schema) {
        String description = Objects.requireNonNullElse(schema.getDescription(), "");
        if (description.isBlank()) {
            undocumented.accept(location);
        }
        return MarkdownText.escape(description);
    }

    private static String formatDefault(JSONSchemaProps field) {
        JsonNode value = field.getDefault();
        return value == null ? "" : MarkdownText.code(value.isTextual() ? value.asText() : value);
    }

    private String typeName(String location, JSONSchemaProps field) {
        if (elementsOf(field) instanceof JSONSchemaProps elements) {
            return (field.getItems() != null ? "list of " : "map of ") + typeName(location + "[*]", elements);
        }
        if (!field.getEnum().isEmpty()) {
            return field.getEnum().stream()
                    .map(value -> MarkdownText.code(value.asText()))
                    .collect(Collectors.joining(" or "));
        }
        if (field.getType() == null) {
            return Boolean.TRUE.equals(field.getXKubernetesIntOrString()) ? "integer or string" : "any";
        }
        return namedTypes
                .apply(location, field)
                .orElse("date-time".equals(field.getFormat()) ? "timestamp" : field.getType());
    }
}
