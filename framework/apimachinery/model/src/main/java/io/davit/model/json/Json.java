package io.davit.model.json;

import io.davit.model.error.ApiException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamWriteConstraints;
import tools.jackson.core.TokenStreamFactory;
import tools.jackson.core.TreeCodec;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** The JSON mapper of the server modules, which converts between UTF-8 bytes and Jackson trees. */
public final class Json {

    /** The maximum nesting depth. Deeper documents are rejected before they can overflow the stack. */
    public static final int MAX_DEPTH = 1000;

    /** A field name may be as long as an entire request. */
    private static final int MAX_NAME_LENGTH = 4 * 1024 * 1024;

    private static final String TOO_DEEP_MESSAGE =
            "exceeded max depth: at most " + MAX_DEPTH + " levels of objects and lists can be read";

    private static final JsonMapper MAPPER = JsonMapper.builder(JsonFactory.builder()
                    // many harmless names can also overflow the symbol table, which is then reset
                    .disable(TokenStreamFactory.Feature.FAIL_ON_SYMBOL_HASH_OVERFLOW)
                    .streamReadConstraints(StreamReadConstraints.builder()
                            .maxNestingDepth(MAX_DEPTH)
                            .maxNameLength(MAX_NAME_LENGTH)
                            .build())
                    // anything that could be read must be writable inside an envelope
                    .streamWriteConstraints(StreamWriteConstraints.builder()
                            .maxNestingDepth(2 * MAX_DEPTH)
                            .build())
                    .build())
            .nodeFactory(new GoNumberNodeFactory())
            .build();

    private static final ObjectWriter ESCAPING_WRITER = MAPPER.writer().with(new HtmlEscapes());

    private Json() {}

    public static JsonMapper mapper() {
        return MAPPER;
    }

    /** Returns a parser that reads the tree. */
    public static JsonParser parser(JsonNode tree) {
        // Only the interface's method has the same descriptor in Jackson 3.0, which Spring Boot 4.0 uses.
        TreeCodec<JsonNode> codec = MAPPER;
        return codec.treeAsTokens(tree);
    }

    public static ObjectNode object() {
        return JsonNodeFactory.instance.objectNode();
    }

    public static ArrayNode array() {
        return JsonNodeFactory.instance.arrayNode();
    }

    /** Parses stored or otherwise trusted JSON. Malformed input is a bad request. */
    public static JsonNode parse(byte[] bytes) {
        try {
            return MAPPER.readTree(bytes);
        } catch (StreamConstraintsException e) {
            throw ApiException.badRequest(constraintViolationMessage(e));
        } catch (JacksonException e) {
            throw ApiException.badRequest(e.getOriginalMessage());
        }
    }

    /** The message for JSON that is nested too deeply or has numbers with too many digits. */
    static String constraintViolationMessage(StreamConstraintsException exception) {
        return exception.getOriginalMessage().contains("nesting depth")
                ? TOO_DEEP_MESSAGE
                : exception.getOriginalMessage();
    }

    public static JsonNode parse(String text) {
        return parse(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Parses stored or otherwise trusted JSON that is an object. */
    public static ObjectNode parseObject(byte[] bytes) {
        if (parse(bytes) instanceof ObjectNode object) {
            return object;
        }
        throw ApiException.badRequest("expected a JSON object");
    }

    /**
     * Serializes to compact UTF-8 without a trailing newline, escaping {@code <}, {@code >} and {@code &} as Kubernetes
     * does.
     */
    public static byte[] bytes(JsonNode node) {
        return ESCAPING_WRITER.writeValueAsBytes(node);
    }

    public static String text(JsonNode node) {
        return MAPPER.writeValueAsString(node);
    }

    /** Quotes a string as JSON, which for printable text matches Go's {@code %q}. */
    public static String quote(String text) {
        return MAPPER.writeValueAsString(text);
    }

    /** Returns the value with all object keys sorted, as Go serializes maps. */
    public static JsonNode sorted(JsonNode value) {
        if (value instanceof ObjectNode map) {
            TreeMap<String, JsonNode> members = new TreeMap<>();
            map.properties().forEach(each -> members.put(each.getKey(), sorted(each.getValue())));
            ObjectNode sorted = object();
            members.forEach(sorted::set);
            return sorted;
        }
        if (value instanceof ArrayNode list) {
            ArrayNode sorted = array();
            list.forEach(each -> sorted.add(sorted(each)));
            return sorted;
        }
        return value;
    }

    /**
     * Returns whether two values have the same JSON, ignoring key order. 1 differs from 1.0, and an absent field from
     * null.
     */
    public static boolean same(JsonNode a, JsonNode b) {
        if (a == b) {
            return true;
        }
        if (a instanceof ObjectNode left && b instanceof ObjectNode right) {
            if (left.size() != right.size()) {
                return false;
            }
            for (Map.Entry<String, JsonNode> member : left.properties()) {
                JsonNode other = right.get(member.getKey());
                if (other == null || !same(member.getValue(), other)) {
                    return false;
                }
            }
            return true;
        }
        if (a instanceof ArrayNode left && b instanceof ArrayNode right) {
            if (left.size() != right.size()) {
                return false;
            }
            for (int i = 0; i < left.size(); i++) {
                if (!same(left.get(i), right.get(i))) {
                    return false;
                }
            }
            return true;
        }
        if (a.isNumber() && b.isNumber()) {
            return a.numberValue().toString().equals(b.numberValue().toString());
        }
        return !a.isContainer() && a.equals(b);
    }
}
