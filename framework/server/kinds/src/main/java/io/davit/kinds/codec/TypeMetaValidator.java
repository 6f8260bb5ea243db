package io.davit.kinds.codec;

import io.davit.kinds.type.StructType;
import io.davit.kinds.type.TypeTable;
import io.davit.model.GroupVersion;
import io.davit.model.GroupVersionKind;
import io.davit.model.error.ApiException;
import io.davit.model.json.Json;
import io.davit.model.json.JsonDocument;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.JsonNode;

/**
 * Checks the {@code apiVersion} and {@code kind} of request bodies, and builds the errors for malformed bodies and
 * unexpected kinds.
 */
final class TypeMetaValidator {

    static final String MISSING_KIND_MESSAGE = "couldn't get version/kind; json parse error: ";

    private static final int MAX_SUMMARY_BYTES = 30;
    private static final String META_PACKAGE = ".meta.v1.";
    private static final GroupVersionKind LEGACY_EVICTION_KIND = new GroupVersionKind("policy", "v1beta1", "Eviction");
    private static final List<String> TYPE_META_FIELDS = List.of("apiVersion", "kind");
    private static final Set<String> META_API_VERSIONS = Set.of("v1", "meta.k8s.io/v1");

    /** The {@code apiVersion} and {@code kind} of a body. */
    record TypeMeta(String apiVersion, String kind, byte[] body) {}

    private TypeMetaValidator() {}

    /** Reads only the fields that {@link #resolveKind} needs, from a body whose decoding failed. */
    static TypeMeta readTypeMeta(byte[] body) {
        JsonNode root;
        try {
            root = JsonDocument.read(body).root();
        } catch (ApiException e) {
            // YAML must be parsed completely to find its kind.
            return new TypeMeta("", "", body);
        }
        return new TypeMeta(
                root.path("apiVersion").asString(""), root.path("kind").asString(""), body);
    }

    /** Rejects a body whose {@code apiVersion} or {@code kind} is not a string, which kube-apiserver checks first. */
    static void checkTypeMeta(GroupVersionKind expected, byte[] body) {
        try (JsonParser json = Json.mapper().createParser(body)) {
            json.nextToken();
            for (String name = json.nextName(); name != null; name = json.nextName()) {
                checkTypeMetaField(expected, name, json.nextToken(), body);
                json.skipChildren();
            }
        } catch (JacksonException e) {
            // Syntax errors are reported by the decoder.
        }
    }

    /** Like {@link #checkTypeMeta(GroupVersionKind, byte[])}, for a body that is already parsed. */
    static void checkTypeMeta(GroupVersionKind expected, JsonNode root, byte[] body) {
        for (Map.Entry<String, JsonNode> field : root.properties()) {
            checkTypeMetaField(expected, field.getKey(), field.getValue().asToken(), body);
        }
    }

    private static void checkTypeMetaField(GroupVersionKind expected, String name, JsonToken value, byte[] body) {
        if (value == JsonToken.VALUE_STRING || value == JsonToken.VALUE_NULL) {
            return;
        }
        for (String field : TYPE_META_FIELDS) {
            if (field.equalsIgnoreCase(name)) {
                throw unrecognizedKindError(
                        expected,
                        MISSING_KIND_MESSAGE + "json: cannot unmarshal " + goType(value) + " into Go struct field ."
                                + field + " of type string",
                        body);
            }
        }
    }

    /** Returns the body's kind, with omitted parts taken from the expected kind. Any other kind is a bad request. */
    static GroupVersionKind resolveKind(GroupVersionKind expected, StructType type, TypeMeta typeMeta) {
        GroupVersionKind actual = withDefaults(expected, typeMeta);
        if (actual.equals(expected)) {
            return actual;
        }
        TypeTable table = TypeTable.get();
        boolean sameKind = actual.kind().equals(expected.kind());
        if (sameKind && type.name().contains(META_PACKAGE) && isKnownVersion(table, actual.groupVersion())) {
            return actual;
        }
        if (actual.equals(LEGACY_EVICTION_KIND) && sameKind) {
            return expected;
        }
        if (sameKind
                && isEquivalentKind(actual, expected)
                && (table.findByKind(actual) != null || isRemovedVersion(actual))) {
            throw ApiException.badRequest("the API version in the data (" + actual.apiVersion()
                    + ") does not match the expected API version (" + expected.apiVersion() + ")");
        }
        if (!isRegistered(table, actual)) {
            throw kindMismatchError(
                    expected,
                    actual,
                    "no kind \"" + actual.kind() + "\" is registered for version \"" + actual.apiVersion()
                            + "\" in scheme \"pkg/runtime/scheme.go:111\"");
        }
        throw kindMismatchError(
                expected,
                actual,
                "converting (" + actual.version() + "." + actual.kind() + ") to (" + goPackageOfGroup(expected.group())
                        + "." + expected.kind() + "): unknown conversion");
    }

    /**
     * Returns whether the kind is registered. Options kinds are registered in every group and version, and other {@code
     * meta/v1} kinds in none.
     */
    private static boolean isRegistered(TypeTable table, GroupVersionKind kind) {
        StructType type = table.findByKind(kind);
        boolean inAllGroups = type != null
                && (!type.name().contains(META_PACKAGE) || kind.kind().endsWith("Options"));
        return inAllGroups && isKnownVersion(table, kind.groupVersion());
    }

    /**
     * Returns whether the version is no longer served but still recognized, such as {@code
     * apiextensions.k8s.io/v1beta1}.
     */
    private static boolean isRemovedVersion(GroupVersionKind kind) {
        return !kind.group().isEmpty() && kind.version().matches("v\\d+(alpha|beta)\\d+");
    }

    private static boolean isKnownVersion(TypeTable table, GroupVersion groupVersion) {
        return META_API_VERSIONS.contains(groupVersion.toString()) || table.hasGroupVersion(groupVersion);
    }

    /** Returns whether both kinds represent the same object: versions of one group, or Events in their two groups. */
    private static boolean isEquivalentKind(GroupVersionKind one, GroupVersionKind other) {
        return one.group().equals(other.group()) || one.kind().equals("Event");
    }

    private static GroupVersionKind withDefaults(GroupVersionKind expected, TypeMeta typeMeta) {
        GroupVersion groupVersion = parseGroupVersion(expected, typeMeta.apiVersion, typeMeta.body);
        String kind = typeMeta.kind.isEmpty() ? expected.kind() : typeMeta.kind;
        return typeMeta.apiVersion.isEmpty() ? expected.groupVersion().kind(kind) : groupVersion.kind(kind);
    }

    static GroupVersion parseGroupVersion(GroupVersionKind expected, String apiVersion, byte[] body) {
        try {
            return GroupVersion.parse(apiVersion);
        } catch (IllegalArgumentException e) {
            throw unrecognizedKindError(expected, "unexpected GroupVersion string: " + apiVersion, body);
        }
    }

    private static String goPackageOfGroup(String group) {
        int dot = group.indexOf('.');
        return group.isEmpty() ? "core" : dot < 0 ? group : group.substring(0, dot);
    }

    private static ApiException kindMismatchError(GroupVersionKind expected, GroupVersionKind actual, String reason) {
        return ApiException.badRequest(actual.kind() + " in version \"" + actual.version()
                + "\" cannot be handled as a " + expected.kind() + ": " + reason);
    }

    static ApiException unrecognizedKindError(GroupVersionKind expected, String reason, byte[] body) {
        return ApiException.badRequest("the object provided is unrecognized (must be of type " + expected.kind() + "): "
                + reason + " (" + summarizeBody(body) + ")");
    }

    /** Describes the body's JSON syntax error. */
    static String describeSyntaxError(byte[] body) {
        if (body.length > 0 && isNotUtf8Json(body)) {
            return "invalid character '" + (char) (body[0] & 0xff) + "' looking for beginning of value";
        }
        try {
            JsonDocument.read(body);
            return "not a JSON text";
        } catch (ApiException e) {
            return e.message();
        }
    }

    private static String goType(JsonToken token) {
        return switch (token) {
            case VALUE_STRING -> "string";
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> "number";
            case VALUE_TRUE, VALUE_FALSE -> "bool";
            case START_OBJECT -> "object";
            default -> "array";
        };
    }

    static String nonObjectRootMessage(JsonToken token) {
        return "json: cannot unmarshal " + goType(token) + " into Go value of type struct { APIVersion string "
                + "\"json:\\\"apiVersion,omitempty\\\"\"; Kind string \"json:\\\"kind,omitempty\\\"\" }";
    }

    /** Detects byte order marks and UTF-16, which Jackson accepts but kube-apiserver does not. */
    static boolean isNotUtf8Json(byte[] body) {
        int first = body.length == 0 ? 0 : body[0] & 0xff;
        return first == 0 || first >= 0x80 || (body.length > 1 && body[1] == 0);
    }

    /** Returns the start of a body for an error message: as text if it is a JSON object, otherwise in hexadecimal. */
    private static String summarizeBody(byte[] body) {
        if (body.length == 0) {
            return "<empty>";
        }
        int summaryLength = Math.min(body.length, MAX_SUMMARY_BYTES);
        String text = body[0] == '{'
                ? new String(body, 0, summaryLength, StandardCharsets.UTF_8)
                : HexFormat.of().formatHex(body, 0, summaryLength);
        return body.length > MAX_SUMMARY_BYTES ? text + " ..." : text;
    }
}
