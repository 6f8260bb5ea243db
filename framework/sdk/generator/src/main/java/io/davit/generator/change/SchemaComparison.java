package io.davit.generator.change;

import com.fasterxml.jackson.databind.JsonNode;
import io.davit.generator.change.BreakingChange.Impact;
import io.davit.generator.crd.TypeLimits;
import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaProps;
import io.fabric8.kubernetes.api.model.apiextensions.v1.ValidationRule;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds values that a new schema rejects or prunes but the old one accepted. */
final class SchemaComparison {

    private static final String RENAME_REMEDY = "add a field with a different name, or add a version";
    private static final String KEEP_OR_ADD_VERSION_REMEDY = "keep it, or add a version";
    private static final String FIX_STORED_OBJECTS_REMEDY = "fix the stored objects first, or add a version";

    /** The types and formats to which each one can be widened without rejecting stored values. */
    private static final Map<String, Set<String>> COMPATIBLE_TYPE_WIDENINGS = Map.of(
            "integer", Set.of("number", "int-or-string"),
            "string", Set.of("int-or-string"),
            "int32", Set.of("int64"),
            "float", Set.of("double"));

    private final String versionLocation;
    private final List<BreakingChange> changes;

    SchemaComparison(String versionLocation, List<BreakingChange> changes) {
        this.versionLocation = versionLocation;
        this.changes = changes;
    }

    void compare(JSONSchemaProps before, JSONSchemaProps after) {
        compare("", before, after);
    }

    private void compare(String path, JSONSchemaProps before, JSONSchemaProps after) {
        String from = typeName(before);
        String to = typeName(after);
        if (!to.equals("any") && !isWider(from, to)) {
            addLoss(path, "changes from %s to %s".formatted(from, to), RENAME_REMEDY);
            return;
        }
        compareFields(path, before, after);
        compareMapValues(path, before, after);
        compareLimits(path, before, after);
        compareDefaults(path, before.getDefault(), after.getDefault());
        if (before.getItems() != null && after.getItems() != null) {
            compare(
                    path + "[*]",
                    before.getItems().getSchema(),
                    after.getItems().getSchema());
        }
    }

    /** The generator itself gives defaults to the status and to an optional spec. */
    private void compareDefaults(String path, @Nullable JsonNode before, @Nullable JsonNode after) {
        if (Objects.equals(before, after)
                || path.equals(".spec")
                || path.equals(".status")
                || (before != null
                        && after != null
                        && before.isNumber()
                        && after.isNumber()
                        && before.decimalValue().compareTo(after.decimalValue()) == 0)) {
            return;
        }
        addRestriction(
                path,
                "changes its default from %s to %s, which changes the objects and manifests that omit it"
                        .formatted(Objects.toString(before, "none"), Objects.toString(after, "none")),
                KEEP_OR_ADD_VERSION_REMEDY);
    }

    private static String typeName(JSONSchemaProps schema) {
        return Boolean.TRUE.equals(schema.getXKubernetesIntOrString())
                ? "int-or-string"
                : Objects.requireNonNullElse(schema.getType(), "any");
    }

    private static boolean isWider(String from, String to) {
        return from.equals(to)
                || COMPATIBLE_TYPE_WIDENINGS.getOrDefault(from, Set.of()).contains(to);
    }

    private void compareFields(String path, JSONSchemaProps before, JSONSchemaProps after) {
        Map<String, JSONSchemaProps> existing = after.getProperties();
        before.getProperties().forEach((name, schema) -> {
            String field = path + "." + name;
            if (existing.containsKey(name)) {
                compare(field, schema, existing.get(name));
            } else if (!preservesUnknownFields(after) && after.getAdditionalProperties() == null && !isStatus(field)) {
                addLoss(field, "was removed, so its stored values are pruned", KEEP_OR_ADD_VERSION_REMEDY);
            }
        });
        after.getRequired().stream()
                .filter(name -> !before.getRequired().contains(name))
                .filter(name ->
                        !existing.containsKey(name) || existing.get(name).getDefault() == null)
                .forEach(name -> addRestriction(
                        path + "." + name,
                        "is now required, so objects without it can no longer be updated",
                        "give it a @Default"));
        if (preservesUnknownFields(before) && !preservesUnknownFields(after)) {
            addLoss(path, "no longer preserves unknown fields", KEEP_OR_ADD_VERSION_REMEDY);
        }
    }

    /** Status fields may be removed, because the operator rewrites the status. */
    private static boolean isStatus(String path) {
        return path.startsWith(".status.");
    }

    private static boolean preservesUnknownFields(JSONSchemaProps schema) {
        return Boolean.TRUE.equals(schema.getXKubernetesPreserveUnknownFields());
    }

    private void compareMapValues(String path, JSONSchemaProps before, JSONSchemaProps after) {
        if (before.getAdditionalProperties() == null
                || before.getAdditionalProperties().getSchema() == null) {
            return;
        }
        if (after.getAdditionalProperties() != null
                && after.getAdditionalProperties().getSchema() != null) {
            compare(
                    path + "[*]",
                    before.getAdditionalProperties().getSchema(),
                    after.getAdditionalProperties().getSchema());
        } else if (!preservesUnknownFields(after)) {
            addLoss(path, "no longer accepts arbitrary keys", RENAME_REMEDY);
        }
    }

    private void compareLimits(String path, JSONSchemaProps before, JSONSchemaProps after) {
        compareEnums(path, before.getEnum(), after.getEnum());
        compareMinimum(path, "value", before.getMinimum(), boundUnlessImpliedByType(after.getMinimum()));
        compareMaximum(path, "value", before.getMaximum(), boundUnlessImpliedByType(after.getMaximum()));
        compareMinimum(path, "length", before.getMinLength(), after.getMinLength());
        compareMaximum(path, "length", before.getMaxLength(), after.getMaxLength());
        compareMinimum(path, "number of elements", before.getMinItems(), after.getMinItems());
        compareMaximum(path, "number of elements", before.getMaxItems(), after.getMaxItems());
        compareMinimum(path, "number of keys", before.getMinProperties(), after.getMinProperties());
        compareMaximum(path, "number of keys", before.getMaxProperties(), after.getMaxProperties());
        compareFormat(path, before.getFormat(), after);
        patterns(after)
                .filter(pattern -> !TypeLimits.isImpliedByType(pattern))
                .filter(pattern -> patterns(before).noneMatch(pattern::equals))
                .forEach(pattern ->
                        addRestriction(path, "must now match %s".formatted(pattern), FIX_STORED_OBJECTS_REMEDY));
        after.getXKubernetesValidations().stream()
                .filter(rule -> before.getXKubernetesValidations().stream()
                        .noneMatch(other -> other.getRule().equals(rule.getRule())))
                .forEach(rule ->
                        addRestriction(path, "has a new rule: " + formatForMessage(rule), FIX_STORED_OBJECTS_REMEDY));
        if (Boolean.TRUE.equals(before.getNullable()) && !Boolean.TRUE.equals(after.getNullable())) {
            addRestriction(path, "no longer accepts null", FIX_STORED_OBJECTS_REMEDY);
        }
        compareListType(path, before, after);
    }

    /** Returns null for a bound implied by the Java type, because the operator could never read a value beyond it. */
    private static @Nullable Double boundUnlessImpliedByType(@Nullable Double bound) {
        return bound == null || TypeLimits.isImpliedByType(bound) ? null : bound;
    }

    private void compareEnums(String path, List<JsonNode> before, List<JsonNode> after) {
        if (before.isEmpty() && !after.isEmpty()) {
            addRestriction(path, "now accepts only %s".formatted(formatForMessage(after)), FIX_STORED_OBJECTS_REMEDY);
            return;
        }
        List<JsonNode> removed = new ArrayList<>(before);
        removed.removeAll(after);
        if (!removed.isEmpty() && !after.isEmpty()) {
            addRestriction(path, "no longer accepts " + formatForMessage(removed), KEEP_OR_ADD_VERSION_REMEDY);
        }
    }

    private static String formatForMessage(List<JsonNode> values) {
        return values.stream().map(JsonNode::asText).collect(Collectors.joining(", "));
    }

    private static String formatForMessage(ValidationRule rule) {
        return Objects.requireNonNullElse(rule.getMessage(), rule.getRule());
    }

    private void compareMinimum(String path, String description, @Nullable Number before, @Nullable Number after) {
        if (after != null && (before == null || after.doubleValue() > before.doubleValue())) {
            addRestriction(
                    path,
                    "now requires a %s of at least %s".formatted(description, formatForMessage(after)),
                    FIX_STORED_OBJECTS_REMEDY);
        }
    }

    private void compareMaximum(String path, String description, @Nullable Number before, @Nullable Number after) {
        if (after != null && (before == null || after.doubleValue() < before.doubleValue())) {
            addRestriction(
                    path,
                    "now requires a %s of at most %s".formatted(description, formatForMessage(after)),
                    FIX_STORED_OBJECTS_REMEDY);
        }
    }

    private static String formatForMessage(Number number) {
        return new BigDecimal(number.toString()).stripTrailingZeros().toPlainString();
    }

    /** An integer without a format comes from a generator that emits no formats. */
    private void compareFormat(String path, @Nullable String before, JSONSchemaProps after) {
        String format = after.getFormat();
        boolean formatWasOmitted = before == null && "integer".equals(after.getType());
        if (format != null && !formatWasOmitted && !isWider(Objects.requireNonNullElse(before, ""), format)) {
            addRestriction(path, "now requires the format %s".formatted(format), FIX_STORED_OBJECTS_REMEDY);
        }
    }

    private static Stream<String> patterns(JSONSchemaProps schema) {
        return Stream.concat(Stream.of(schema), schema.getAllOf().stream())
                .flatMap(part -> Stream.ofNullable(part.getPattern()));
    }

    private void compareListType(String path, JSONSchemaProps before, JSONSchemaProps after) {
        String type = after.getXKubernetesListType();
        boolean same = Objects.equals(before.getXKubernetesListType(), type)
                && before.getXKubernetesListMapKeys().equals(after.getXKubernetesListMapKeys());
        if (type != null && !type.equals("atomic") && !same) {
            String description = type.equals("map")
                    ? "element with the same " + String.join(" and ", after.getXKubernetesListMapKeys())
                    : "element";
            addRestriction(path, "now rejects a duplicate %s".formatted(description), FIX_STORED_OBJECTS_REMEDY);
        }
    }

    private void addLoss(String path, String problem, String remedy) {
        changes.add(new BreakingChange(locationOf(path), problem, remedy, Impact.LOSS));
    }

    private void addRestriction(String path, String problem, String remedy) {
        changes.add(new BreakingChange(locationOf(path), problem, remedy, Impact.RESTRICTION));
    }

    private String locationOf(String path) {
        return path.isEmpty() ? versionLocation : versionLocation + " " + path.substring(1);
    }
}
