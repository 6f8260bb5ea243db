package io.davit.generator.manifest;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.generator.yaml.YamlDocuments;
import java.util.Map;
import java.util.TreeMap;

/** Builds the annotation {@code alm-examples}, with which a console fills in the form for a new resource. */
public final class BundleExamples {

    private static final ObjectMapper OBJECT_MAPPER = new ObjectMapper();

    private BundleExamples() {}

    /** Returns whether one of the project's bundle files is in the directory for examples. */
    public static boolean isExample(String path) {
        return path.startsWith("examples/");
    }

    /**
     * Returns the project's examples, and one with an empty spec for each owned API that has none.
     *
     * @param ownedCrds the ClusterServiceVersion's owned CRDs
     */
    static String render(JsonNode ownedCrds, Map<String, String> files) {
        ArrayNode examples = OBJECT_MAPPER.createArrayNode();
        new TreeMap<>(files).forEach((path, text) -> {
            if (isExample(path) && path.matches(".*\\.(ya?ml|json)")) {
                YamlDocuments.parse(path, text)
                        .forEach(each ->
                                examples.add(validateExample(path, OBJECT_MAPPER.valueToTree(each), ownedCrds)));
            }
        });
        for (JsonNode api : ownedCrds) {
            if (examples.valueStream().noneMatch(example -> isInstanceOfCrd(api, example))) {
                ObjectNode example =
                        examples.addObject().put("apiVersion", apiVersion(api)).put("kind", RenderedObjects.kind(api));
                example.putObject("metadata").put("name", "example");
                example.putObject("spec");
            }
        }
        return examples.toString();
    }

    private static JsonNode validateExample(String path, JsonNode example, JsonNode ownedCrds) {
        if (ownedCrds.valueStream().noneMatch(api -> isInstanceOfCrd(api, example))) {
            throw new IllegalArgumentException(
                    "%s: no CRD of the bundle serves the kind '%s' in '%s'; replace or delete this example in src/main/bundle"
                            .formatted(
                                    path,
                                    RenderedObjects.kind(example),
                                    example.path("apiVersion").asText()));
        }
        if (example.get("metadata") instanceof ObjectNode metadata) {
            metadata.remove("namespace");
        }
        return example;
    }

    private static boolean isInstanceOfCrd(JsonNode api, JsonNode example) {
        return RenderedObjects.kind(api).equals(RenderedObjects.kind(example))
                && apiVersion(api).equals(example.path("apiVersion").asText());
    }

    private static String apiVersion(JsonNode api) {
        String crd = api.path("name").asText();
        return crd.substring(crd.indexOf('.') + 1) + "/" + api.path("version").asText();
    }
}
