package io.davit.apiserver.account;

import io.davit.apiserver.discovery.DocumentResponse;
import io.davit.apiserver.negotiation.Negotiation;
import io.davit.apiserver.status.Statuses;
import io.davit.model.json.Json;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * Serves the OpenID Connect discovery document and key set for service account tokens.
 *
 * @see <a
 *     href="https://kubernetes.io/docs/tasks/configure-pod-container/configure-service-account/#service-account-issuer-discovery">Service
 *     account issuer discovery</a>
 */
public final class OpenIdMetadata {

    public static final String CONFIGURATION = "/.well-known/openid-configuration";
    public static final String KEYS = "/openid/v1/jwks";

    private static final String JSON = "application/json";
    private static final String KEY_SET = "application/jwk-set+json";

    private final ServiceAccountTokenIssuer tokens;

    public OpenIdMetadata(ServiceAccountTokenIssuer tokens) {
        this.tokens = tokens;
    }

    /**
     * Returns the document at a path, or null for other paths.
     *
     * @param serverAddress the host and port that the client used
     */
    public @Nullable DocumentResponse handle(
            String method, String path, Negotiation negotiation, String serverAddress) {
        String plain = path.endsWith("/") ? path.substring(0, path.length() - 1) : path;
        boolean keys = plain.equals(KEYS);
        if (!keys && !plain.equals(CONFIGURATION)) {
            return null;
        }
        if (!method.equals("GET")) {
            throw Statuses.noSuchMethod();
        }
        String type = keys ? KEY_SET : JSON;
        negotiation.checkPath(List.of(type));
        byte[] body = keys
                ? tokens.publicKeySet().toString().getBytes(StandardCharsets.UTF_8)
                : Json.bytes(configuration(serverAddress));
        return DocumentResponse.of(200, type, body);
    }

    private static ObjectNode configuration(String serverAddress) {
        ObjectNode document = Json.object()
                .put("issuer", ServiceAccountTokenIssuer.ISSUER)
                .put("jwks_uri", "https://" + serverAddress + KEYS);
        document.putArray("response_types_supported").add("id_token");
        document.putArray("subject_types_supported").add("public");
        document.putArray("id_token_signing_alg_values_supported").add("RS256");
        return document;
    }
}
