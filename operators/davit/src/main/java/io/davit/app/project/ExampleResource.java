package io.davit.app.project;

import io.davit.app.cli.Yaml;
import io.davit.cel.Budget;
import io.davit.cel.rule.Rules;
import io.davit.model.error.FieldErrors;
import io.davit.model.error.FieldPath;
import io.davit.model.json.Json;
import io.davit.schema.Defaulter;
import io.davit.schema.Schema;
import io.davit.schema.Validator;
import java.util.List;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * A resource with the fields that its CRD requires.
 *
 * @param violations the constraints that the placeholder values do not meet, such as patterns
 */
record ExampleResource(ObjectNode object, List<String> violations) {

    private static final JsonNodeFactory NODE_FACTORY = JsonNodeFactory.instance;

    static ExampleResource of(ExistingCrd crd) {
        ObjectNode object = Json.object()
                .put("apiVersion", crd.group() + "/" + crd.version())
                .put("kind", crd.kind());
        object.putObject("metadata").put("name", "example");
        if (crd.schema().path("properties").has("spec")) {
            object.set("spec", exampleValue(crd.schema().at("/properties/spec")));
        }
        addRequiredFields(object, crd.schema());
        return new ExampleResource(object, findViolations(object.deepCopy(), Schema.read(crd.schema())));
    }

    private static void addRequiredFields(ObjectNode object, JsonNode schema) {
        schema.path("required")
                .forEach(name -> object.putIfAbsent(
                        name.asString(), exampleValue(schema.path("properties").path(name.asString()))));
    }

    private static JsonNode exampleValue(JsonNode schema) {
        for (String pointer : List.of("/default", "/example", "/enum/0")) {
            if (!schema.at(pointer).isMissingNode()) {
                return schema.at(pointer);
            }
        }
        return switch (schema.path("type").asString("")) {
            case "object" -> {
                ObjectNode object = Json.object();
                addRequiredFields(object, schema);
                yield object;
            }
            case "array" -> {
                ArrayNode array = Json.array();
                yield schema.path("minItems").asInt(0) > 0 ? array.add(exampleValue(schema.path("items"))) : array;
            }
            case "integer", "number" ->
                NODE_FACTORY.numberNode(schema.path("minimum").asLong(1));
            case "boolean" -> NODE_FACTORY.booleanNode(false);
            case "string" -> NODE_FACTORY.stringNode("example");
            default -> schema.has("x-kubernetes-int-or-string") ? NODE_FACTORY.numberNode(1) : Json.object();
        };
    }

    private static List<String> findViolations(ObjectNode object, Schema schema) {
        Defaulter.apply(object, schema);
        FieldErrors errors = new FieldErrors();
        errors.addAll(Validator.validate(object, schema));
        Rules rules = errors.isEmpty() ? Rules.of(schema, true) : null;
        if (rules != null) {
            rules.check(FieldPath.root(), object, Budget.perObject(), errors);
        }
        return errors.causes().stream()
                .map(cause -> cause.field() + ": " + cause.message())
                .toList();
    }

    /** Returns the manifest, with a comment for each violation. */
    String toYaml() {
        return violations.stream()
                        .map(violation -> "# To be corrected: " + violation.replace('\n', ' ') + "\n")
                        .collect(Collectors.joining())
                + Yaml.serialize(object);
    }
}
