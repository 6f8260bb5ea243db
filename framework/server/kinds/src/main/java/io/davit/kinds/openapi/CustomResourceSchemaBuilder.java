package io.davit.kinds.openapi;

import io.davit.kinds.ResourceDefinition;
import io.davit.kinds.SelectableField;
import io.davit.model.GroupVersionKind;
import io.davit.model.json.Json;
import io.davit.schema.openapi.CustomSchemas;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/**
 * Builds the OpenAPI definitions of a custom resource and its list, from the CRD's schema and the standard object
 * fields.
 */
final class CustomResourceSchemaBuilder {

    private final OpenApiVersion dialect;
    private final BuiltInDefinitions builtInDefinitions;

    CustomResourceSchemaBuilder(OpenApiVersion dialect, BuiltInDefinitions builtInDefinitions) {
        this.dialect = dialect;
        this.builtInDefinitions = builtInDefinitions;
    }

    /**
     * Returns the definition name, such as {@code com.example.stable.v1.CronTab} for the group {@code
     * stable.example.com}.
     */
    static String definitionName(GroupVersionKind kind) {
        List<String> group = new ArrayList<>(List.of(kind.group().split("\\.")));
        Collections.reverse(group);
        return String.join(".", group) + "." + kind.version() + "." + kind.kind();
    }

    static String listDefinitionName(ResourceDefinition definition) {
        return definitionName(definition.groupVersion().kind(definition.listKind()));
    }

    ObjectNode objectSchema(ResourceDefinition definition) {
        builtInDefinitions.registerAndGetRef(BuiltInDefinitions.META_PREFIX + "ObjectMeta");
        ObjectNode schema = dialect == OpenApiVersion.V2
                ? CustomSchemas.v2(definition.schemaWithDescriptions(), definition.kind())
                : CustomSchemas.v3(definition.schemaWithDescriptions(), definition.kind());
        addSelectableFields(definition, schema);
        return schema;
    }

    ObjectNode listSchema(ResourceDefinition definition) {
        GroupVersionKind listKind = definition.groupVersion().kind(definition.listKind());
        ObjectNode schema = Json.object();
        schema.put(
                "description",
                listKind.kind() + " is a list of " + definition.kind().kind());
        schema.put("type", "object");
        schema.putArray("required").add("items");
        ObjectNode properties = schema.putObject("properties");
        properties.set("apiVersion", stringSchema(StaticDescriptions.API_VERSION_DESCRIPTION));
        ObjectNode items = properties.putObject("items");
        items.put(
                "description",
                "List of " + definition.plural() + ". More info: " + StaticDescriptions.API_CONVENTIONS_URL);
        items.put("type", "array");
        items.putObject("items").put("$ref", dialect.toRef(definitionName(definition.kind())));
        properties.set("kind", stringSchema(StaticDescriptions.KIND_DESCRIPTION));
        properties.set("metadata", metaReferenceSchema(StaticDescriptions.LIST_METADATA_DESCRIPTION, "ListMeta"));
        schema.putArray("x-kubernetes-group-version-kind").add(GvkExtension.toJson(listKind));
        addSelectableFields(definition, schema);
        return schema;
    }

    private static void addSelectableFields(ResourceDefinition definition, ObjectNode schema) {
        for (SelectableField field : definition.selectableFields()) {
            schema.withArray("x-kubernetes-selectable-fields").addObject().put("fieldPath", field.label());
        }
    }

    private static ObjectNode stringSchema(String description) {
        return Json.object().put("description", description).put("type", "string");
    }

    private ObjectNode metaReferenceSchema(String description, String metaType) {
        String reference = builtInDefinitions.registerAndGetRef(BuiltInDefinitions.META_PREFIX + metaType);
        ObjectNode schema = Json.object().put("description", description);
        if (dialect == OpenApiVersion.V3) {
            schema.putArray("allOf").addObject().put("$ref", reference);
        } else {
            schema.put("$ref", reference);
        }
        return schema;
    }
}
