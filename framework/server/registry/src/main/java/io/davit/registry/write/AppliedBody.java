package io.davit.registry.write;

import io.davit.kinds.codec.YamlBody;
import io.davit.model.GroupVersionKind;
import io.davit.model.error.ApiException;
import io.davit.model.json.Json;
import java.util.List;
import java.util.Locale;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The applied configuration of a server-side apply, without defaulting or pruning.
 *
 * @param strictErrors the strict decoding errors: duplicate keys
 */
public record AppliedBody(ObjectNode object, List<String> strictErrors) {

    /** Parses YAML or JSON. An empty body is an empty object. */
    public static AppliedBody parse(byte[] yaml) {
        YamlBody body;
        try {
            body = YamlBody.read(yaml);
        } catch (YamlBody.InvalidYamlException e) {
            throw ApiException.badRequest("error decoding YAML: error converting YAML to JSON: " + e.message());
        }
        JsonNode root = body.root();
        if (root.isNull()) {
            return new AppliedBody(Json.object(), List.of());
        }
        if (root instanceof ObjectNode object) {
            return new AppliedBody(object, body.duplicateKeyErrors());
        }
        String type = root.isNumber()
                ? "number"
                : root.isBoolean() ? "bool" : root.getNodeType().name();
        throw ApiException.badRequest("error decoding YAML: error unmarshaling JSON: while decoding JSON: json: cannot"
                + " unmarshal " + type.toLowerCase(Locale.ROOT) + " into Go value of type map[string]interface {}");
    }

    /** Rejects an object of another kind or version. */
    public void requireKind(GroupVersionKind expected) {
        String apiVersion = object.path("apiVersion").asString("");
        String kind = object.path("kind").asString("");
        if (apiVersion.equals(expected.apiVersion()) && kind.equals(expected.kind())) {
            return;
        }
        int slash = apiVersion.indexOf('/');
        boolean malformed = slash >= 0 && apiVersion.indexOf('/', slash + 1) >= 0;
        String version = slash >= 0 || apiVersion.isEmpty() ? apiVersion : "/" + apiVersion;
        throw ApiException.badRequest("invalid object type: "
                + (malformed || version.isEmpty() ? "/" : version)
                + ", Kind=" + (malformed ? "" : kind));
    }

    /** Reports the strict decoding errors according to {@code fieldValidation}. */
    public void reportStrictErrors(WriteOptions options) {
        if (strictErrors.isEmpty()) {
            return;
        }
        switch (options.fieldValidation()) {
            case IGNORE -> {}
            case WARN -> strictErrors.forEach(options.warn());
            case STRICT ->
                throw ApiException.badRequest(
                        "error strict decoding YAML: error converting YAML to JSON: yaml: unmarshal errors:\n  "
                                + String.join("\n  ", strictErrors));
        }
    }
}
