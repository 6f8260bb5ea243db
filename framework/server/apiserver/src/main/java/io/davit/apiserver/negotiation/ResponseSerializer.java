package io.davit.apiserver.negotiation;

import io.davit.kinds.protobuf.Protobuf;
import io.davit.model.json.Json;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.core.PrettyPrinter;
import tools.jackson.core.util.DefaultIndenter;
import tools.jackson.core.util.DefaultPrettyPrinter;
import tools.jackson.core.util.Separators;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.dataformat.yaml.YAMLFactory;
import tools.jackson.dataformat.yaml.YAMLMapper;
import tools.jackson.dataformat.yaml.YAMLWriteFeature;

/** Serializes documents in the negotiated format. */
public final class ResponseSerializer {

    private static final ObjectWriter PRETTY_WRITER = Json.mapper().writer().with(prettyPrinter());

    private static final YAMLMapper YAML_MAPPER = YAMLMapper.builder(YAMLFactory.builder()
                    .disable(YAMLWriteFeature.WRITE_DOC_START_MARKER)
                    .enable(YAMLWriteFeature.MINIMIZE_QUOTES)
                    .enable(YAMLWriteFeature.LITERAL_BLOCK_STYLE)
                    .stringQuotingChecker(new YamlQuoting())
                    .build())
            .build();

    private ResponseSerializer() {}

    /**
     * Serializes a document as compact JSON with a trailing newline, two-space indented JSON without one, YAML with
     * sorted keys, or enveloped protobuf.
     */
    public static byte[] serialize(JsonNode document, NegotiatedFormat format) {
        return switch (format.encoding()) {
            case JSON ->
                format.pretty() ? PRETTY_WRITER.writeValueAsBytes(document) : appendNewline(Json.bytes(document));
            case YAML -> YAML_MAPPER.writeValueAsBytes(withSortedKeys(document));
            case PROTOBUF -> Protobuf.encode(withApiVersion(document));
        };
    }

    /** Appends a newline. */
    public static byte[] appendNewline(byte[] json) {
        byte[] line = java.util.Arrays.copyOf(json, json.length + 1);
        line[json.length] = '\n';
        return line;
    }

    /** Adds the apiVersion that some discovery documents omit, because the protobuf envelope requires it. */
    private static JsonNode withApiVersion(JsonNode document) {
        return document instanceof ObjectNode object && !object.has("apiVersion")
                ? object.deepCopy().put("apiVersion", "v1")
                : document;
    }

    private static JsonNode withSortedKeys(JsonNode node) {
        if (node instanceof ObjectNode object) {
            Map<String, JsonNode> fields = new TreeMap<>();
            object.forEachEntry((name, value) -> fields.put(name, withSortedKeys(value)));
            ObjectNode sorted = Json.object();
            fields.forEach(sorted::set);
            return sorted;
        }
        if (node instanceof ArrayNode array) {
            ArrayNode copy = Json.array();
            array.forEach(item -> copy.add(withSortedKeys(item)));
            return copy;
        }
        return node;
    }

    private static PrettyPrinter prettyPrinter() {
        DefaultIndenter indenter = new DefaultIndenter("  ", "\n");
        return new DefaultPrettyPrinter(Separators.createDefaultInstance()
                        .withObjectNameValueSpacing(Separators.Spacing.AFTER)
                        .withObjectEmptySeparator("")
                        .withArrayEmptySeparator(""))
                .withArrayIndenter(indenter)
                .withObjectIndenter(indenter);
    }
}
