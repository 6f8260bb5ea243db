package io.davit.console.oidc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.model.json.Json;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.security.oauth2.client.registration.ClientRegistration;
import org.springframework.security.oauth2.core.ClientAuthenticationMethod;
import tools.jackson.databind.node.ObjectNode;

class DiscoveryTest {

    private final ObjectNode discoveryDocument = (ObjectNode) Json.parse("""
            {"issuer": "https://login.invalid",
             "authorization_endpoint": "https://login.invalid/authorize",
             "token_endpoint": "https://login.invalid/token",
             "jwks_uri": "https://login.invalid/keys",
             "end_session_endpoint": "https://login.invalid/logout",
             "revocation_endpoint": "http://login.invalid/revoke",
             "subject_types_supported": ["public"],
             "token_endpoint_auth_methods_supported": ["client_secret_post"],
             "scopes_supported": ["openid", "email", "phone", "offline_access"]}
            """);

    @Test
    void requestsSupportedDefaultScopesUnlessConfigured() throws IOException {
        assertThat(registration("").getScopes()).containsExactly("openid", "email", "offline_access");
        assertThat(registration("", "roles").getScopes()).containsExactly("openid", "roles");
    }

    @Test
    void selectsSupportedClientAuthenticationMethod() throws IOException {
        assertThat(registration("secret").getClientAuthenticationMethod())
                .isEqualTo(ClientAuthenticationMethod.CLIENT_SECRET_POST);
        assertThat(registration("").getClientAuthenticationMethod()).isEqualTo(ClientAuthenticationMethod.NONE);
    }

    @Test
    void rejectsAProviderThatAcceptsNoClientSecret() {
        discoveryDocument.putArray("token_endpoint_auth_methods_supported").add("private_key_jwt");

        assertThatThrownBy(() -> registration("secret"))
                .hasMessageContaining("supports neither client_secret_basic nor client_secret_post");
    }

    @ParameterizedTest
    @ValueSource(strings = {"authorization_endpoint", "token_endpoint"})
    void rejectsARequiredEndpointWithoutTls(String endpoint) {
        discoveryDocument.put(endpoint, "http://login.invalid/plain");

        assertThatThrownBy(() -> registration(""))
                .hasMessageContaining("no " + endpoint + " that begins with https://");
    }

    @Test
    void ignoresAnOptionalEndpointWithoutTls() throws IOException {
        assertThat(Discovery.findEndpoint(registration(""), "end_session_endpoint"))
                .isPresent();
        assertThat(Discovery.findEndpoint(registration(""), "revocation_endpoint"))
                .isEmpty();
    }

    private ClientRegistration registration(String secret, String... scopes) throws IOException {
        return Discovery.toClientRegistration(
                discoveryDocument,
                new OidcSettings("https://login.invalid", "console", secret, List.of(scopes), false));
    }
}
