package io.davit.kinds.openapi;

import io.davit.kinds.openapi.Operation.Parameter;
import io.davit.kinds.openapi.Operation.Response;
import io.davit.model.json.Json;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Writes the operations of one path for an OpenAPI version. Parameters that they all share are written at the path
 * level.
 */
final class PathWriter {

    private final OpenApiVersion dialect;
    private final UnaryOperator<String> refResolver;
    private final SharedParameters sharedParameters = new SharedParameters();

    /**
     * @param refResolver maps a definition name to its {@code $ref}
     */
    PathWriter(OpenApiVersion dialect, UnaryOperator<String> refResolver) {
        this.dialect = dialect;
        this.refResolver = refResolver;
    }

    ObjectNode write(List<Operation> operations, String tag) {
        List<Parameter> shared = new ArrayList<>(operations.getFirst().parameters());
        operations.forEach(operation -> shared.retainAll(operation.parameters()));
        ObjectNode path = Json.object();
        for (Operation operation : operations) {
            path.set(operation.method(), operationNode(operation, shared, tag));
        }
        if (!shared.isEmpty()) {
            path.set("parameters", parametersNode(shared, null));
        }
        return path;
    }

    private ObjectNode operationNode(Operation operation, List<Parameter> shared, String tag) {
        ObjectNode node = Json.object();
        node.putArray("tags").add(tag);
        node.put("description", operation.description());
        node.put("operationId", operation.id());
        List<Parameter> operationParameters = new ArrayList<>(operation.parameters());
        operationParameters.removeAll(shared);
        Operation.Body body = operation.body();
        if (dialect == OpenApiVersion.V2) {
            node.set("consumes", stringArray(operation.consumes()));
            node.set("produces", stringArray(operation.produces()));
            node.putArray("schemes").add("https");
        }
        boolean bodyIsParameter = dialect == OpenApiVersion.V2 && body != null;
        if (!operationParameters.isEmpty() || bodyIsParameter) {
            node.set("parameters", parametersNode(operationParameters, bodyIsParameter ? body : null));
        }
        if (dialect == OpenApiVersion.V3 && body != null) {
            ObjectNode request = node.putObject("requestBody");
            request.set("content", contentNode(operation.consumes(), body.definition()));
            if (body.required()) {
                request.put("required", true);
            }
        }
        ObjectNode responses = node.putObject("responses");
        for (Response response : operation.responses()) {
            responses.set(response.code(), responseNode(response, operation.produces()));
        }
        if (!operation.action().isEmpty()) {
            node.put("x-kubernetes-action", operation.action());
        }
        if (operation.kind() != null) {
            node.set("x-kubernetes-group-version-kind", GvkExtension.toJson(operation.kind()));
        }
        return node;
    }

    /** Returns the document-level parameters that operations have referenced so far; empty in v3. */
    ObjectNode sharedParameters() {
        return sharedParameters.toJson();
    }

    private ArrayNode parametersNode(List<Parameter> parameters, Operation.@Nullable Body body) {
        ArrayNode array = Json.array();
        if (body != null) {
            ObjectNode node = array.addObject().put("name", "body").put("in", "body");
            if (body.required()) {
                node.put("required", true);
            }
            node.set("schema", schemaNode(body.definition()));
        }
        parameters.stream()
                .sorted(Comparator.comparing(Parameter::name).thenComparing(Parameter::in))
                .forEach(parameter ->
                        array.add(dialect == OpenApiVersion.V2 ? v2Parameter(parameter) : v3Parameter(parameter)));
        return dialect == OpenApiVersion.V2 ? sharedParameters.replaceWithReferences(array) : array;
    }

    private static ObjectNode v2Parameter(Parameter parameter) {
        ObjectNode node = Json.object().put("uniqueItems", true).put("type", parameter.type());
        return describeParameter(parameter, node);
    }

    private static ObjectNode v3Parameter(Parameter parameter) {
        ObjectNode node = describeParameter(parameter, Json.object());
        node.putObject("schema").put("type", parameter.type()).put("uniqueItems", true);
        return node;
    }

    private static ObjectNode describeParameter(Parameter parameter, ObjectNode node) {
        if (!parameter.description().isEmpty()) {
            node.put("description", parameter.description());
        }
        node.put("name", parameter.name()).put("in", parameter.in());
        if (parameter.in().equals("path")) {
            node.put("required", true);
        }
        return node;
    }

    private ObjectNode responseNode(Response response, List<String> produces) {
        ObjectNode node = Json.object().put("description", response.description());
        if (!response.definition().isEmpty()) {
            if (dialect == OpenApiVersion.V2) {
                node.set("schema", schemaNode(response.definition()));
            } else {
                node.set("content", contentNode(produces, response.definition()));
            }
        }
        return node;
    }

    private ObjectNode contentNode(List<String> mediaTypes, String definition) {
        ObjectNode content = Json.object();
        for (String mediaType : new TreeSet<>(mediaTypes)) {
            content.putObject(mediaType).set("schema", schemaNode(definition));
        }
        return content;
    }

    private ObjectNode schemaNode(String definition) {
        return definition.equals("string")
                ? Json.object().put("type", "string")
                : Json.object().put("$ref", refResolver.apply(definition));
    }

    private static ArrayNode stringArray(List<String> values) {
        ArrayNode array = Json.array();
        values.forEach(array::add);
        return array;
    }
}
