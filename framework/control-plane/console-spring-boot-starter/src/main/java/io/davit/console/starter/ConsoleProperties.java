package io.davit.console.starter;

import java.util.List;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Configuration properties for the web console of an application's own API server.
 *
 * @param enabled Whether to serve the console at /console/ on the API server's port.
 * @param oidc Sign-in with the provider and the client ID of davit.server.oidc.
 */
@ConfigurationProperties("davit.console")
record ConsoleProperties(
        @DefaultValue("true") boolean enabled, @DefaultValue Oidc oidc) {

    /**
     * Sign-in with OpenID Connect.
     *
     * @param clientSecret Secret of the client davit.server.oidc.client-id. Empty for a public client.
     * @param scopes Scopes to request besides openid. Defaults to profile, email, groups and offline_access, if supported.
     * @param logout Whether signing out also ends the user's session at the provider.
     */
    record Oidc(
            @DefaultValue("") String clientSecret,
            @DefaultValue List<String> scopes,
            @DefaultValue("false") boolean logout) {

        /** Omits the secret. */
        @Override
        public String toString() {
            return "Oidc[scopes=" + scopes + ", logout=" + logout + "]";
        }
    }
}
