package io.davit.console.oidc;

import java.util.List;

/**
 * The console's registration with an OpenID Connect provider.
 *
 * @param issuer the URL of a trusted issuer
 * @param clientId one of that issuer's audiences
 * @param clientSecret empty for a public client
 * @param scopes requested in addition to {@code openid}; empty for those of the usual scopes that the provider supports
 * @param logoutAtProvider whether signing out also ends the user's session at the provider
 */
public record OidcSettings(
        String issuer, String clientId, String clientSecret, List<String> scopes, boolean logoutAtProvider) {

    public OidcSettings {
        scopes = List.copyOf(scopes);
    }

    /** Omits the secret. */
    @Override
    public String toString() {
        return clientId + " at " + issuer;
    }
}
