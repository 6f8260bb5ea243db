package io.davit.patch;

import io.davit.model.error.ApiException;
import io.davit.model.error.Cause;
import io.davit.model.error.Details;
import io.davit.model.error.Reason;
import io.davit.model.json.Json;
import io.davit.model.json.JsonDocument;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** Creates patch errors: 400 if the patch cannot be parsed, and 422 if it cannot be applied. */
final class PatchErrors {

    private PatchErrors() {}

    /** Parses a patch document. Malformed JSON is a bad request. */
    static JsonDocument parseOrThrow(byte[] document) {
        try {
            return JsonDocument.read(document);
        } catch (ApiException e) {
            throw decodingError(e.message());
        }
    }

    static ApiException decodingError(String reason) {
        return ApiException.badRequest("error decoding patch: " + reason);
    }

    /** The patch has the wrong JSON type for {@code goType}. */
    static ApiException wrongType(JsonNode actual, String goType) {
        return decodingError(unmarshalMessage(actual, goType));
    }

    /** Like {@code wrongType}, for cases where Kubernetes reports only the decoder's message. */
    static ApiException wrongRootType(JsonNode actual, String goType) {
        return ApiException.badRequest(unmarshalMessage(actual, goType));
    }

    private static String unmarshalMessage(JsonNode actual, String goType) {
        return "json: cannot unmarshal " + typeName(actual) + " into Go " + goType;
    }

    /** The patch is well-formed but cannot be applied. kube-apiserver gives no further details. */
    static ApiException cannotApplyError() {
        return new ApiException(
                Reason.INVALID,
                "the server rejected our request due to an error in our request",
                Details.of("", "", ""));
    }

    /** Like {@link #cannotApplyError()}, with a specific message. */
    static ApiException cannotApplyError(String reason) {
        return new ApiException(Reason.INVALID, reason, Details.NONE);
    }

    /** The patched document is not a JSON object. */
    static ApiException notAnObject(JsonNode result) {
        String quoted = Json.quote(Json.text(result));
        String reason = "json: cannot unmarshal " + typeName(result) + " into an object";
        return ApiException.invalid(
                "",
                "",
                "",
                List.of(new Cause("FieldValueInvalid", "Invalid value: " + quoted + ": " + reason, "patch")));
    }

    private static String typeName(JsonNode node) {
        return switch (node.getNodeType()) {
            case ARRAY -> "array";
            case OBJECT -> "object";
            case STRING -> "string";
            case NUMBER -> "number";
            case BOOLEAN -> "bool";
            default -> "null";
        };
    }
}
