package io.davit.apiserver.jwt;

import com.nimbusds.jose.KeySourceException;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.source.JWKSetCacheRefreshEvaluator;
import com.nimbusds.jose.jwk.source.JWKSetRetrievalException;
import com.nimbusds.jose.jwk.source.JWKSetSource;
import com.nimbusds.jose.jwk.source.JWKSource;
import com.nimbusds.jose.jwk.source.JWKSourceBuilder;
import com.nimbusds.jose.proc.SecurityContext;
import io.davit.apiserver.webhook.BoundedHttpCall;
import io.davit.model.error.ApiException;
import io.davit.model.json.Json;
import io.davit.model.proxy.EnvironmentProxy;
import io.davit.pki.ClientTls;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpClient.Redirect;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.text.ParseException;
import java.time.Duration;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

/**
 * Fetches an issuer's signing keys through OpenID Connect discovery.
 *
 * @param issuer the {@code iss} claim of its tokens
 * @param discoveryUrl the URL of the discovery document
 * @param caCertificates the trusted CAs; empty for the system trust store
 * @see <a href="https://openid.net/specs/openid-connect-discovery-1_0.html#ProviderConfig">OpenID Connect Discovery</a>
 */
record IssuerKeys(String issuer, URI discoveryUrl, List<X509Certificate> caCertificates)
        implements JWKSetSource<SecurityContext> {

    private static final Logger LOG = LoggerFactory.getLogger(IssuerKeys.class);

    /** The cache TTL of the keys. A token with an unknown key triggers an earlier, rate-limited refresh. */
    private static final Duration CACHE_TTL = Duration.ofMinutes(5);

    private static final Duration MIN_REFRESH_INTERVAL = Duration.ofSeconds(10);

    /** How long cached keys are used while the issuer is unavailable. */
    private static final Duration STALE_KEYS_TTL = Duration.ofHours(1);

    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(10);

    /** Returns a caching source of these keys. */
    JWKSource<SecurityContext> cachingSource() {
        return JWKSourceBuilder.create(this)
                .cache(CACHE_TTL.toMillis(), 2 * REQUEST_TIMEOUT.toMillis())
                .refreshAheadCache(false)
                .rateLimited(MIN_REFRESH_INTERVAL.toMillis())
                .outageTolerant(STALE_KEYS_TTL.toMillis())
                .build();
    }

    @Override
    public JWKSet getJWKSet(JWKSetCacheRefreshEvaluator evaluator, long now, SecurityContext context)
            throws KeySourceException {
        try {
            return fetchKeySet();
        } catch (IOException e) {
            LOG.warn("failed to fetch the signing keys of a token issuer issuer={} reason={}", issuer, e.getMessage());
            throw new JWKSetRetrievalException("failed to fetch the keys of " + issuer, e);
        }
    }

    @Override
    public void close() {
        // no connection is kept open
    }

    /** Fetches the discovery document, taking at most 10 seconds. */
    JsonNode fetchDiscoveryDocument() throws IOException {
        try (HttpClient client = newClient()) {
            return fetchDiscoveryDocument(client);
        }
    }

    /** Fetches the keys, taking at most 20 seconds. */
    private JWKSet fetchKeySet() throws IOException {
        try (HttpClient client = newClient()) {
            String keys = fetchDiscoveryDocument(client).path("jwks_uri").asString("");
            if (!keys.startsWith("https://")) {
                throw new IOException(discoveryUrl + " has no jwks_uri that begins with https://");
            }
            return JWKSet.parse(new String(download(client, URI.create(keys)), StandardCharsets.UTF_8));
        } catch (ParseException | IllegalArgumentException e) {
            throw parseError(e);
        }
    }

    private JsonNode fetchDiscoveryDocument(HttpClient client) throws IOException {
        try {
            JsonNode discoveryDocument = Json.parse(download(client, discoveryUrl));
            String declaredIssuer = discoveryDocument.path("issuer").asString("");
            if (!declaredIssuer.equals(issuer)) {
                throw new IOException(discoveryUrl + " names a different issuer: " + Json.quote(declaredIssuer));
            }
            return discoveryDocument;
        } catch (ApiException e) {
            throw parseError(e);
        }
    }

    private HttpClient newClient() {
        return EnvironmentProxy.SYSTEM
                .configure(HttpClient.newBuilder())
                .sslContext(ClientTls.trusting(caCertificates, null))
                .connectTimeout(REQUEST_TIMEOUT)
                .followRedirects(Redirect.NORMAL)
                .build();
    }

    private static IOException parseError(Exception cause) {
        return new IOException("cannot parse the issuer's response: " + cause.getMessage(), cause);
    }

    private static byte[] download(HttpClient client, URI uri) throws IOException {
        HttpRequest request =
                HttpRequest.newBuilder(uri).header("Accept", "application/json").build();
        return BoundedHttpCall.send(client, request, REQUEST_TIMEOUT);
    }
}
