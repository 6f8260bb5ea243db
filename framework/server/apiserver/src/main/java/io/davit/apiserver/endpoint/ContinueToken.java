package io.davit.apiserver.endpoint;

import io.davit.builtin.rules.GoJson;
import io.davit.model.error.ApiException;
import io.davit.model.json.Json;
import java.util.Base64;
import tools.jackson.databind.JsonNode;

/**
 * The position at which a paginated list continues. It uses upstream's format, so that tokens stay readable when a
 * client switches servers.
 *
 * @param revision -1 to continue at the latest revision
 * @param lastKey the last returned key, relative to the list's prefix
 */
record ContinueToken(long revision, String lastKey) {

    private static final String API_VERSION = "meta.k8s.io/v1";

    static ContinueToken parse(String token) {
        JsonNode decoded = decodeJson(token);
        String start = decoded.path("start").asString("");
        long revision = decoded.path("rv").asLong(0);
        String version = decoded.path("v").asString("");
        if (!version.equals(API_VERSION)) {
            throw invalidTokenError("server does not recognize this encoded version " + Json.quote(version));
        }
        if (revision == 0) {
            throw invalidTokenError("incorrect encoded start resourceVersion (version meta.k8s.io/v1)");
        }
        if (start.isEmpty()) {
            throw invalidTokenError("encoded start key empty (version meta.k8s.io/v1)");
        }
        return new ContinueToken(revision, start.substring(0, start.length() - 1));
    }

    private static JsonNode decodeJson(String token) {
        byte[] bytes;
        try {
            bytes = Base64.getUrlDecoder().decode(token);
        } catch (IllegalArgumentException e) {
            throw invalidTokenError("illegal base64 data at input byte " + firstInvalidOffset(token));
        }
        String problem = GoJson.findJsonObjectError(bytes);
        if (!problem.isEmpty()) {
            throw invalidTokenError(problem);
        }
        return Json.parse(bytes);
    }

    /** Returns the offset of the first invalid base64 character, or of the truncated final group. */
    private static int firstInvalidOffset(String token) {
        for (int i = 0; i < token.length(); i++) {
            char c = token.charAt(i);
            boolean valid = c < 0x80 && (Character.isLetterOrDigit(c) || c == '-' || c == '_');
            if (!valid) {
                return i;
            }
        }
        return token.length() - token.length() % 4;
    }

    String encode() {
        byte[] json = Json.bytes(
                Json.object().put("v", API_VERSION).put("rv", revision).put("start", lastKey + "\u0000"));
        return Base64.getUrlEncoder().withoutPadding().encodeToString(json);
    }

    private static ApiException invalidTokenError(String reason) {
        return ApiException.badRequest("invalid continue token: continue key is not valid: " + reason);
    }
}
