package io.davit.generator.crd;

import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaProps;
import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaPropsBuilder;
import io.fabric8.kubernetes.api.model.apiextensions.v1.ValidationRule;
import io.fabric8.kubernetes.api.model.apiextensions.v1.ValidationRuleBuilder;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Merges the schemas of subtypes into one structural schema: an object with the fields of all, and value validations that say which fields each
 * requires and allows.
 *
 * @param discriminator the field that names the subtype; null if the subtype is deduced from the fields that are present
 * @see <a href="https://kubernetes.io/docs/tasks/extend-kubernetes/custom-resources/custom-resource-definitions/#specifying-a-structural-schema">Structural schemas</a>
 */
record UnionSchema(
        List<Variant> variants, @Nullable String discriminator, SchemaPath schemaPath, Diagnostics diagnostics) {

    /** @param isDefault whether it is chosen when the discriminator is absent */
    record Variant(Class<?> type, Set<String> names, JSONSchemaProps schema, boolean isDefault) {

        boolean hasField(String field) {
            return schema.getProperties().containsKey(field);
        }
    }

    JSONSchemaProps schema() {
        JSONSchemaProps union = Schemas.object();
        Map<String, JSONSchemaProps> fields = mergeFields();
        if (discriminator == null) {
            union.setOneOf(variants.stream()
                    .map(variant -> variantConstraints(variant, fields))
                    .toList());
        } else {
            union.setAllOf(variants.stream()
                    .flatMap(variant ->
                            buildVariantConditional(variant, discriminator, variantConstraints(variant, fields)))
                    .toList());
            fields.put(
                    discriminator,
                    Schemas.stringEnum(variants.stream()
                            .flatMap(variant -> variant.names().stream())
                            .toList()));
            variants.stream()
                    .filter(Variant::isDefault)
                    .findFirst()
                    .ifPresentOrElse(
                            variant -> fields.get(discriminator)
                                    .setDefault(Schemas.stringEnum(variant.names())
                                            .getEnum()
                                            .getFirst()),
                            () -> union.setRequired(List.of(discriminator)));
        }
        union.setProperties(fields);
        union.setXKubernetesValidations(variants.stream()
                .flatMap(variant -> variant.schema().getXKubernetesValidations().stream()
                        .map(rule -> restrictRuleToVariant(rule, variant)))
                .distinct()
                .toList());
        for (Variant variant : variants) {
            if (!"object".equals(variant.schema().getType()) || variant.schema().getAdditionalProperties() != null) {
                diagnostics.error(
                        "%s: the subtype %s is not an object with fixed fields",
                        schemaPath, variant.type().getSimpleName());
            }
            if (Boolean.TRUE.equals(variant.schema().getXKubernetesPreserveUnknownFields())) {
                union.setXKubernetesPreserveUnknownFields(true);
            }
        }
        return union;
    }

    /** Merges the fields of all subtypes. A field that several declare keeps only their common constraints. */
    private Map<String, JSONSchemaProps> mergeFields() {
        Map<String, JSONSchemaProps> fields = new TreeMap<>();
        for (Variant variant : variants) {
            variant.schema().getProperties().forEach((name, schema) -> {
                if (!name.equals(discriminator)) {
                    fields.merge(name, schema, (one, other) -> mergeField(name, one, other));
                }
            });
        }
        return fields;
    }

    private JSONSchemaProps mergeField(String name, JSONSchemaProps one, JSONSchemaProps other) {
        JSONSchemaProps described = new JSONSchemaPropsBuilder(other)
                .withDescription(one.getDescription())
                .build();
        if (copy(one).equals(described)) {
            return one;
        }
        if (!withoutValueValidations(one).equals(withoutValueValidations(described))) {
            diagnostics.error(
                    "%s: the subtypes declare this field with different types, defaults or rules; give the fields different names",
                    schemaPath.field(name));
        }
        return withoutValueValidations(one);
    }

    private JSONSchemaProps variantConstraints(Variant variant, Map<String, JSONSchemaProps> fields) {
        Map<String, JSONSchemaProps> limits = new TreeMap<>();
        Set<String> required = new TreeSet<>(variant.schema().getRequired());
        List<String> forbiddenFields = new ArrayList<>();
        fields.forEach((name, common) -> {
            JSONSchemaProps variantProperty = variant.schema().getProperties().get(name);
            if (variantProperty == null) {
                // The API server applies a default regardless of the subtype.
                if (common.getDefault() == null) {
                    forbiddenFields.add(name);
                }
            } else if (!extractValueValidations(variantProperty).equals(extractValueValidations(common))) {
                limits.put(name, extractValueValidations(variantProperty));
            }
        });
        JSONSchemaProps branch = new JSONSchemaProps();
        if (discriminator == null) {
            branch.setAnyOf(toRequiredFieldSchemas(distinguishingFields(variant)));
        }
        branch.setProperties(limits);
        branch.setRequired(List.copyOf(required));
        if (!forbiddenFields.isEmpty()) {
            branch.setNot(new JSONSchemaPropsBuilder()
                    .withAnyOf(toRequiredFieldSchemas(forbiddenFields))
                    .build());
        }
        return branch;
    }

    /**
     * Builds an implication. With {@code oneOf}, the API server would report the errors of whichever subtype it found
     * closest.
     */
    private static Stream<JSONSchemaProps> buildVariantConditional(
            Variant variant, String property, JSONSchemaProps branch) {
        if (branch.getProperties().isEmpty() && branch.getRequired().isEmpty() && branch.getNot() == null) {
            return Stream.empty();
        }
        JSONSchemaProps selected = new JSONSchemaProps();
        selected.setRequired(List.of(property));
        selected.setProperties(Map.of(property, extractValueValidations(Schemas.stringEnum(variant.names()))));
        JSONSchemaProps other = new JSONSchemaProps();
        other.setNot(selected);
        JSONSchemaProps anyOf = new JSONSchemaProps();
        anyOf.setAnyOf(List.of(branch, other));
        return Stream.of(anyOf);
    }

    /** Returns the fields from which Jackson can deduce the subtype. */
    private List<String> distinguishingFields(Variant variant) {
        String subtype = variant.type().getSimpleName();
        List<String> variantFields = new ArrayList<>();
        variant.schema().getProperties().forEach((name, schema) -> {
            long owners = variants.stream().filter(each -> each.hasField(name)).count();
            if (owners == 1) {
                variantFields.add(name);
            }
            if (owners < variants.size() && schema.getDefault() != null) {
                diagnostics.error(
                        "%s: with its default every value would be deduced to be a %s; name the subtype in a property",
                        schemaPath.field(name), subtype);
            }
        });
        if (variantFields.isEmpty()) {
            diagnostics.error(
                    "%s: the subtype %s has no field of its own to be deduced from; name the subtype in a property",
                    schemaPath, subtype);
        }
        return variantFields;
    }

    /** CEL rules are not allowed within {@code allOf}, so a subtype's rule tests for the subtype itself. */
    private ValidationRule restrictRuleToVariant(ValidationRule rule, Variant variant) {
        if (variants.stream()
                .allMatch(each -> each.schema().getXKubernetesValidations().contains(rule))) {
            return rule;
        }
        if (discriminator == null || !discriminator.matches("[A-Za-z][A-Za-z0-9]*")) {
            diagnostics.error(
                    "%s: a rule of the subtype %s needs a type property with a plain name, such as 'type'",
                    schemaPath, variant.type().getSimpleName());
            return rule;
        }
        String isOther = variant.names().stream()
                .map(name -> "self.%s != '%s'".formatted(discriminator, name))
                .collect(Collectors.joining(" && "));
        return new ValidationRuleBuilder(rule)
                .withRule("%s || (%s)".formatted(isOther, rule.getRule()))
                .build();
    }

    private static List<JSONSchemaProps> toRequiredFieldSchemas(Collection<String> fields) {
        return fields.stream()
                .map(field -> new JSONSchemaPropsBuilder().withRequired(field).build())
                .toList();
    }

    /** Copies the keywords that are allowed within {@code allOf} and {@code oneOf}. */
    private static JSONSchemaProps extractValueValidations(JSONSchemaProps from) {
        return copyValueValidations(from, new JSONSchemaProps());
    }

    private static JSONSchemaProps withoutValueValidations(JSONSchemaProps schema) {
        return copyValueValidations(new JSONSchemaProps(), copy(schema));
    }

    private static JSONSchemaProps copy(JSONSchemaProps schema) {
        return new JSONSchemaPropsBuilder(schema).build();
    }

    private static JSONSchemaProps copyValueValidations(JSONSchemaProps from, JSONSchemaProps to) {
        to.setEnum(from.getEnum());
        to.setPattern(from.getPattern());
        to.setAllOf(from.getAllOf());
        to.setMinimum(from.getMinimum());
        to.setMaximum(from.getMaximum());
        to.setExclusiveMinimum(from.getExclusiveMinimum());
        to.setExclusiveMaximum(from.getExclusiveMaximum());
        to.setMinLength(from.getMinLength());
        to.setMaxLength(from.getMaxLength());
        to.setMinItems(from.getMinItems());
        to.setMaxItems(from.getMaxItems());
        to.setMinProperties(from.getMinProperties());
        to.setMaxProperties(from.getMaxProperties());
        return to;
    }
}
