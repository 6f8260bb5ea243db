package io.davit.kinds.codec;

import io.davit.kinds.type.StructType;
import io.davit.kinds.type.TypeTable;
import io.davit.model.GroupVersionKind;
import io.davit.model.error.ApiException;
import io.davit.model.json.Json;
import io.davit.model.json.JsonDocument;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/**
 * Decodes request bodies of one built-in kind. The result is what kube-apiserver would serialize after decoding the
 * same body: nulls and empty values follow the Go type, and times, quantities and bytes are canonical.
 *
 * <p>A malformed body or another kind is a bad request with kube-apiserver's message. Unknown fields are dropped, the
 * last of duplicate fields wins, and both are reported.
 *
 * @see <a
 *     href="https://kubernetes.io/docs/reference/using-api/api-concepts/#validation-for-unrecognized-or-duplicate-fields">Field
 *     validation</a>
 */
public final class KindCodec {

    private static final Map<GroupVersionKind, KindCodec> CODECS_BY_KIND = new ConcurrentHashMap<>();

    private final GroupVersionKind expectedKind;
    private final StructType type;

    private KindCodec(GroupVersionKind expectedKind, StructType type) {
        this.expectedKind = expectedKind;
        this.type = type;
    }

    /**
     * Returns the codec of a built-in kind, or null for any other kind. Kinds of {@code meta/v1} are found in every
     * group.
     */
    public static @Nullable KindCodec forKind(GroupVersionKind kind) {
        KindCodec cached = CODECS_BY_KIND.get(kind);
        if (cached == null) {
            StructType type = TypeTable.get().findByKind(kind);
            if (type == null) {
                return null;
            }
            cached = new KindCodec(kind, type);
            CODECS_BY_KIND.put(kind, cached);
        }
        return cached;
    }

    public GroupVersionKind kind() {
        return expectedKind;
    }

    public DecodedObject decodeJson(byte[] body) {
        if (TypeMetaValidator.isNotUtf8Json(body)) {
            throw invalidJsonError(body);
        }
        try (JsonParser parser = Json.mapper().createParser(body)) {
            JsonToken first = parser.nextToken();
            if (first == null) {
                throw invalidJsonError(body);
            }
            if (first != JsonToken.START_OBJECT && first != JsonToken.VALUE_NULL) {
                parser.skipChildren();
                String problem = parser.nextToken() == null
                        ? TypeMetaValidator.nonObjectRootMessage(first)
                        : TypeMetaValidator.describeSyntaxError(body);
                throw TypeMetaValidator.unrecognizedKindError(
                        expectedKind, TypeMetaValidator.MISSING_KIND_MESSAGE + problem, body);
            }
            TypedReader reader = new TypedReader(parser);
            ObjectNode object = readObject(reader, body);
            if (parser.nextToken() != null) {
                throw invalidJsonError(body);
            }
            return finishDecoding(object, reader, body, List.of());
        } catch (JacksonException e) {
            throw invalidJsonError(body);
        }
    }

    /** Decodes the first document of a YAML body. */
    public DecodedObject decodeYaml(byte[] body) {
        YamlBody yaml;
        try {
            yaml = YamlBody.read(body);
        } catch (YamlBody.InvalidYamlException e) {
            throw TypeMetaValidator.unrecognizedKindError(expectedKind, e.message(), body);
        }
        return decodeTree(yaml.root(), body, yaml.strictErrors());
    }

    /** Decodes a tree, such as the result of a patch, without modifying it. */
    public DecodedObject decode(JsonNode tree) {
        return decodeTree(tree, null, List.of());
    }

    /**
     * Returns the invalid value for which {@link #decode} rejects a tree; null if the tree is accepted or is rejected
     * for another reason.
     */
    public @Nullable DecodingError findDecodingError(JsonNode tree) {
        return findDecodingError(tree, type);
    }

    static @Nullable DecodingError findDecodingError(JsonNode tree, StructType type) {
        try (JsonParser parser = Json.parser(tree)) {
            parser.nextToken();
            TypedReader reader = new TypedReader(parser);
            reader.read(type);
            return reader.typeError();
        } catch (DecodingException e) {
            return e.error();
        }
    }

    /**
     * Normalizes a decoded object in place after it was modified: empty {@code omitempty} fields are removed, and other
     * missing fields are added. An unmodified object is left unchanged.
     */
    public void normalize(ObjectNode object) {
        Normalization.STORED.normalize(object, type);
    }

    /** Like {@link #normalize}, for an object that is not stored yet, in which an empty list does not become null. */
    public void normalizeKeepingEmptyLists(ObjectNode object) {
        Normalization.UNSTORED.normalize(object, type);
    }

    /** Returns a decoded object with its fields in the order of the Go structs, and unknown fields last. */
    public ObjectNode orderFields(ObjectNode object) {
        ObjectNode result = Normalization.orderFields(object, type);
        result.remove(List.of("kind", "apiVersion"));
        ObjectNode ordered = Json.object();
        for (String field : List.of("kind", "apiVersion")) {
            if (object.has(field)) {
                ordered.set(field, object.path(field));
            }
        }
        return ordered.setAll(result);
    }

    /** Applies {@link UnstructuredConverter#coerceOrGetError} to an object of this kind. */
    public String coerceOrGetError(ObjectNode object) {
        return UnstructuredConverter.coerceOrGetError(object, type);
    }

    private DecodedObject decodeTree(JsonNode tree, byte @Nullable [] body, List<String> yamlErrors) {
        byte[] source = body == null ? Json.bytes(tree) : body;
        if (!tree.isObject() && !tree.isNull()) {
            throw TypeMetaValidator.unrecognizedKindError(
                    expectedKind,
                    TypeMetaValidator.MISSING_KIND_MESSAGE + TypeMetaValidator.nonObjectRootMessage(tree.asToken()),
                    source);
        }
        if (body != null) {
            TypeMetaValidator.checkTypeMeta(expectedKind, tree, body);
        }
        try (JsonParser parser = Json.parser(tree)) {
            parser.nextToken();
            TypedReader reader = new TypedReader(parser);
            return finishDecoding(readObject(reader, source), reader, source, yamlErrors);
        }
    }

    /** If decoding fails and the body is of another kind, the wrong kind is reported instead. */
    private ObjectNode readObject(TypedReader reader, byte[] body) {
        try {
            return reader.read(type);
        } catch (DecodingException e) {
            TypeMetaValidator.checkTypeMeta(expectedKind, body);
            TypeMetaValidator.resolveKind(expectedKind, type, TypeMetaValidator.readTypeMeta(body));
            throw decodeError(e.error().message());
        }
    }

    private DecodedObject finishDecoding(ObjectNode object, TypedReader reader, byte[] body, List<String> yamlErrors) {
        DecodingError problem = reader.typeError();
        if (problem != null) {
            TypeMetaValidator.checkTypeMeta(expectedKind, body);
        }
        GroupVersionKind kind = TypeMetaValidator.resolveKind(
                expectedKind,
                type,
                new TypeMetaValidator.TypeMeta(
                        object.path("apiVersion").asString(""),
                        object.path("kind").asString(""),
                        body));
        if (problem != null) {
            throw decodeError(problem.message());
        }
        ObjectNode result = withKind(object, kind);
        List<String> problems = new ArrayList<>(yamlErrors);
        problems.addAll(reader.strictErrors());
        return new DecodedObject(result, kind, problems);
    }

    /** Puts {@code kind} and {@code apiVersion} first, as Kubernetes does. */
    private static ObjectNode withKind(ObjectNode object, GroupVersionKind kind) {
        if (object.has("kind") && object.has("apiVersion")) {
            return object;
        }
        ObjectNode result = Json.object();
        result.set("kind", StringNode.valueOf(kind.kind()));
        result.set("apiVersion", StringNode.valueOf(kind.apiVersion()));
        object.remove("kind");
        object.remove("apiVersion");
        result.setAll(object);
        return result;
    }

    /** Creates the error for a body in another encoding whose header cannot be parsed. */
    public ApiException unrecognizedKindError(String reason, byte[] body) {
        return TypeMetaValidator.unrecognizedKindError(expectedKind, reason, body);
    }

    /** Creates the error for a body of this kind that cannot be decoded. */
    public ApiException decodeError(String problem) {
        return decodeError(expectedKind, problem);
    }

    /** Creates the error for a body of the given kind that cannot be decoded. */
    public static ApiException decodeError(GroupVersionKind kind, String problem) {
        return decodeError(kind, kind, problem);
    }

    /** Creates the error for a body whose declared kind differs from the expected one. */
    public static ApiException decodeError(GroupVersionKind kind, GroupVersionKind expected, String problem) {
        return ApiException.badRequest(kind.kind() + " in version \"" + kind.version() + "\" cannot be handled as a "
                + expected.kind() + ": " + problem);
    }

    /** Creates the error for a body that is not JSON or does not declare its kind. */
    public static ApiException unrecognizedKindError(GroupVersionKind kind, String reason, byte[] body) {
        return TypeMetaValidator.unrecognizedKindError(kind, reason, body);
    }

    /**
     * Rejects a body that is not an object, or whose {@code apiVersion} or {@code kind} is not a string.
     *
     * @return the declared version and kind, either of which may be empty
     */
    public static GroupVersionKind readDeclaredKind(GroupVersionKind expected, JsonNode root, byte[] body) {
        if (!root.isObject() && !root.isNull()) {
            throw TypeMetaValidator.unrecognizedKindError(
                    expected,
                    TypeMetaValidator.MISSING_KIND_MESSAGE + TypeMetaValidator.nonObjectRootMessage(root.asToken()),
                    body);
        }
        TypeMetaValidator.checkTypeMeta(expected, root, body);
        return TypeMetaValidator.parseGroupVersion(
                        expected, root.path("apiVersion").asString(""), body)
                .kind(root.path("kind").asString(""));
    }

    /** Parses a JSON body without checking it against a type. */
    public static JsonDocument parseDocument(GroupVersionKind expected, byte[] body) {
        try {
            if (!TypeMetaValidator.isNotUtf8Json(body)) {
                return JsonDocument.read(body);
            }
        } catch (ApiException e) {
            // Reported below, with kube-apiserver's message.
        }
        throw unrecognizedKindError(
                expected, TypeMetaValidator.MISSING_KIND_MESSAGE + TypeMetaValidator.describeSyntaxError(body), body);
    }

    private ApiException invalidJsonError(byte[] body) {
        return TypeMetaValidator.unrecognizedKindError(
                expectedKind,
                TypeMetaValidator.MISSING_KIND_MESSAGE + TypeMetaValidator.describeSyntaxError(body),
                body);
    }
}
