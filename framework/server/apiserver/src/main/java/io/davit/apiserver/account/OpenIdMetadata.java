package io.davit.apiserver.account;

import io.davit.apiserver.discovery.DocumentResponse;
import io.davit.apiserver.negotiation.ContentNegotiator;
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

    public static final String CONFIGURATION_PATH = "/.well-known/openid-configuration";
    public static final String JWKS_PATH = "/openid/v1/jwks";

    private static final String JSON_MEDIA_TYPE = "application/json";
    private static final String JWKS_MEDIA_TYPE = "application/jwk-set+json";

    private final ServiceAccountTokenIssuer tokenIssuer;

    public OpenIdMetadata(ServiceAccountTokenIssuer tokenIssuer) {
        this.tokenIssuer = tokenIssuer;
    }

    /**
     * Returns the document at a path, or null for other paths.
     *
     * @param serverAddress the host and port that the client used
     */
    public @Nullable DocumentResponse handle(
            String method, String path, ContentNegotiator negotiation, String serverAddress) {
        String normalizedPath = path.endsWith("/") ? path.substring(0, path.length() - 1) : path;
        boolean isJwks = normalizedPath.equals(JWKS_PATH);
        if (!isJwks && !normalizedPath.equals(CONFIGURATION_PATH)) {
            return null;
        }
        if (!method.equals("GET")) {
            throw Statuses.methodNotAllowed();
        }
        String type = isJwks ? JWKS_MEDIA_TYPE : JSON_MEDIA_TYPE;
        negotiation.requireAcceptable(List.of(type));
        byte[] body = isJwks
                ? tokenIssuer.publicKeySet().toString().getBytes(StandardCharsets.UTF_8)
                : Json.bytes(discoveryDocument(serverAddress));
        return DocumentResponse.of(200, type, body);
    }

    private static ObjectNode discoveryDocument(String serverAddress) {
        ObjectNode document = Json.object()
                .put("issuer", ServiceAccountTokenIssuer.ISSUER_URL)
                .put("jwks_uri", "https://" + serverAddress + JWKS_PATH);
        document.putArray("response_types_supported").add("id_token");
        document.putArray("subject_types_supported").add("public");
        document.putArray("id_token_signing_alg_values_supported").add("RS256");
        return document;
    }
}
