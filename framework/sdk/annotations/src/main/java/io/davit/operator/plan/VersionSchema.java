package io.davit.operator.plan;

import io.davit.operator.FieldConversion;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinitionVersion;
import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaProps;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * The fields of one version of a CRD, for a comparison with another version.
 *
 * @param fields by path, such as {@code spec.ports[*].name}; a parent precedes its children
 */
public record VersionSchema(String name, Map<String, Field> fields) {
    private static final Set<String> STANDARD_PATHS = Set.of("apiVersion", "kind", "metadata");

    /**
     * @param parent the path of the enclosing field
     * @param required whether a client must set the field
     */
    public record Field(String parent, JSONSchemaProps schema, boolean required) {
        public String type() {
            return Boolean.TRUE.equals(schema.getXKubernetesIntOrString())
                    ? "int-or-string"
                    : Objects.requireNonNullElse(schema.getType(), "any");
        }

        private boolean canHold(Field other) {
            return switch (type()) {
                case "any" -> true;
                case "number" -> Set.of("number", "integer").contains(other.type());
                case "int-or-string" ->
                    Set.of("int-or-string", "integer", "string").contains(other.type());
                default -> type().equals(other.type());
            };
        }
    }

    public static Optional<VersionSchema> find(CustomResourceDefinition crd, String version) {
        return crd.getSpec().getVersions().stream()
                .filter(each -> each.getName().equals(version))
                .findFirst()
                .map(VersionSchema::of);
    }

    public static VersionSchema ofStorageVersion(CustomResourceDefinition crd) {
        return of(crd.getSpec().getVersions().stream()
                .filter(version -> Boolean.TRUE.equals(version.getStorage()))
                .findFirst()
                .orElseThrow(
                        () -> new IllegalArgumentException(crd.getMetadata().getName() + " has no storage version")));
    }

    public static VersionSchema of(CustomResourceDefinitionVersion version) {
        Map<String, Field> fields = new LinkedHashMap<>();
        if (version.getSchema() != null && version.getSchema().getOpenAPIV3Schema() != null) {
            collect("", new Field("", version.getSchema().getOpenAPIV3Schema(), false), fields);
        }
        return new VersionSchema(version.getName(), fields);
    }

    private static void collect(String path, Field field, Map<String, Field> fields) {
        if (STANDARD_PATHS.contains(path)) {
            return;
        }
        fields.put(path, field);
        JSONSchemaProps schema = field.schema();
        schema.getProperties()
                .forEach((name, child) -> collect(
                        path.isEmpty() ? name : path + "." + name,
                        new Field(path, child, schema.getRequired().contains(name) && child.getDefault() == null),
                        fields));
        if (schema.getItems() != null && schema.getItems().getSchema() != null) {
            collect(path + "[*]", new Field(path, schema.getItems().getSchema(), false), fields);
        }
        if (schema.getAdditionalProperties() != null
                && schema.getAdditionalProperties().getSchema() != null) {
            collect(
                    path + "[*]",
                    new Field(path, schema.getAdditionalProperties().getSchema(), false),
                    fields);
        }
    }

    /**
     * Returns the fields that would be pruned or have the wrong type if an object only changed its {@code apiVersion}.
     * The status is left out, because the operator writes it again.
     */
    public List<String> fieldsLostIn(VersionSchema target) {
        return fields.entrySet().stream()
                .filter(each -> !isWithin(each.getKey(), "status") && target.loses(each.getKey(), each.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    private boolean loses(String path, Field field) {
        Field own = fields.get(path);
        Field parent = fields.get(field.parent());
        return own != null
                ? !own.canHold(field)
                : parent != null && !Boolean.TRUE.equals(parent.schema().getXKubernetesPreserveUnknownFields());
    }

    /** Returns whether a path is the other one, or lies below it. */
    public static boolean isWithin(String path, String ancestor) {
        return path.equals(ancestor) || path.startsWith(ancestor + ".") || path.startsWith(ancestor + "[");
    }

    /** Returns the path that a field has after the rules have moved it or one of its parents. */
    public static String pathAfter(List<FieldConversion.Rule> rules, String path) {
        return rules.stream()
                .filter(rule -> isWithin(path, rule.from()))
                .max(Comparator.comparingInt(rule -> rule.from().length()))
                .map(rule -> rule.to() + path.substring(rule.from().length()))
                .orElse(path);
    }

    public static boolean hasConversionWebhook(CustomResourceDefinition crd) {
        return crd.getSpec().getConversion() != null
                && "Webhook".equals(crd.getSpec().getConversion().getStrategy());
    }
}
