package io.davit.console.oidc;

import io.davit.apiserver.jwt.TrustedIssuer;
import io.davit.model.error.ApiException;
import io.davit.model.error.Reason;
import io.davit.model.json.Json;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.springframework.security.oauth2.client.registration.ClientRegistration;
import org.springframework.security.oauth2.client.registration.ClientRegistrations;
import org.springframework.security.oauth2.core.ClientAuthenticationMethod;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.JsonNode;

/**
 * Builds the client registration from a provider's discovery document.
 *
 * @see <a href="https://openid.net/specs/openid-connect-discovery-1_0.html#ProviderMetadata">Provider Metadata</a>
 */
final class Discovery {

    private static final String HTTPS_PREFIX = "https://";

    /** Most providers reject a scope that they do not know. {@code offline_access} requests a refresh token. */
    private static final List<String> DEFAULT_SCOPES = List.of("profile", "email", "groups", "offline_access");

    private Discovery() {}

    static ClientRegistration toClientRegistration(TrustedIssuer issuer, OidcSettings settings) {
        try {
            return toClientRegistration(issuer.fetchDiscoveryDocument(), settings);
        } catch (IOException | IllegalArgumentException | IllegalStateException e) {
            throw new ApiException(Reason.SERVICE_UNAVAILABLE, "OpenID Connect discovery failed: " + e.getMessage());
        }
    }

    static ClientRegistration toClientRegistration(JsonNode document, OidcSettings settings) throws IOException {
        for (String endpoint : List.of("authorization_endpoint", "token_endpoint")) {
            if (!document.path(endpoint).asString("").startsWith(HTTPS_PREFIX)) {
                throw new IOException(settings.issuer() + " has no " + endpoint + " that begins with " + HTTPS_PREFIX);
            }
        }
        ClientRegistration.Builder builder = ClientRegistrations.fromOidcConfiguration(
                        Json.mapper().convertValue(document, new TypeReference<Map<String, Object>>() {}))
                .clientId(settings.clientId())
                .scope(resolveScopes(document, settings));
        return builder.clientSecret(settings.clientSecret())
                .clientAuthenticationMethod(selectAuthenticationMethod(document, settings))
                .build();
    }

    /** Returns an optional endpoint, such as {@code revocation_endpoint}, if the provider serves it with TLS. */
    static Optional<String> findEndpoint(ClientRegistration registration, String name) {
        return Optional.ofNullable(registration
                        .getProviderDetails()
                        .getConfigurationMetadata()
                        .get(name))
                .map(Object::toString)
                .filter(url -> url.startsWith(HTTPS_PREFIX));
    }

    private static ClientAuthenticationMethod selectAuthenticationMethod(JsonNode document, OidcSettings settings)
            throws IOException {
        if (settings.clientSecret().isEmpty()) {
            return ClientAuthenticationMethod.NONE;
        }
        List<String> supported = toStringList(document.path("token_endpoint_auth_methods_supported"));
        return Stream.of(ClientAuthenticationMethod.CLIENT_SECRET_BASIC, ClientAuthenticationMethod.CLIENT_SECRET_POST)
                .filter(method -> supported.isEmpty() || supported.contains(method.getValue()))
                .findFirst()
                .orElseThrow(() -> new IOException(
                        settings.issuer() + " supports neither client_secret_basic nor client_secret_post"));
    }

    private static List<String> toStringList(JsonNode list) {
        return list.valueStream().map(each -> each.asString("")).toList();
    }

    private static Set<String> resolveScopes(JsonNode document, OidcSettings settings) {
        Set<String> scopes = new LinkedHashSet<>(List.of("openid"));
        scopes.addAll(settings.scopes());
        if (settings.scopes().isEmpty()) {
            List<String> supported = toStringList(document.path("scopes_supported"));
            DEFAULT_SCOPES.stream().filter(supported::contains).forEach(scopes::add);
        }
        return scopes;
    }
}
