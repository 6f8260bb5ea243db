package io.davit.apiserver.jwt;

import com.nimbusds.jose.JWSObject;
import io.davit.apiserver.configuration.ConfigurationException;
import io.davit.model.json.Json;
import io.davit.pki.ClientTls;
import io.davit.registry.request.Caller;
import java.io.IOException;
import java.text.ParseException;
import java.time.Clock;
import java.util.Set;
import javax.net.ssl.SSLContext;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** A JWT issuer and the rules for its tokens, for a client that obtains tokens from it. */
public final class TrustedIssuer {

    private final JwtAuthenticator authenticator;

    TrustedIssuer(JwtAuthenticator authenticator) {
        this.authenticator = authenticator;
    }

    /**
     * Returns an issuer that no server is configured with. Its users are named by their {@code sub} claim.
     *
     * @param caData the CA certificates in PEM format; empty for the system trust store
     * @throws ConfigurationException if an argument is invalid
     */
    public static TrustedIssuer of(String url, String audience, String caData, Clock clock) {
        ObjectNode root = Json.object()
                .put("apiVersion", "apiserver.config.k8s.io/v1")
                .put("kind", "AuthenticationConfiguration");
        ObjectNode entry = root.putArray("jwt").addObject();
        entry.putObject("issuer")
                .put("url", url)
                .put("certificateAuthority", caData)
                .putArray("audiences")
                .add(audience);
        entry.withObject("/claimMappings/username").put("claim", "sub").put("prefix", "");
        return AuthenticationConfiguration.parse(Json.text(root), clock)
                .issuers()
                .getFirst();
    }

    public String url() {
        return authenticator.issuer().url();
    }

    public Set<String> audiences() {
        return authenticator.issuer().audiences();
    }

    /** Returns a context that trusts the issuer's CA. */
    public SSLContext sslContext() {
        return ClientTls.trusting(authenticator.issuer().keys().caCertificates(), null);
    }

    /** Fetches the issuer's discovery document. */
    public JsonNode fetchDiscoveryDocument() throws IOException {
        return authenticator.issuer().keys().fetchDiscoveryDocument();
    }

    /**
     * Verifies a token and maps its claims to a user. May block while fetching the issuer's keys.
     *
     * @throws InvalidTokenException if the token is invalid or violates a rule
     */
    public Caller authenticate(String token) {
        try {
            return authenticator.authenticate(JWSObject.parse(token));
        } catch (ParseException e) {
            throw new InvalidTokenException("the token is not a signed JWT");
        }
    }
}
