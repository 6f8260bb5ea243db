package io.davit.apiserver.jwt;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSObject;
import com.nimbusds.jose.Payload;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.sun.net.httpserver.HttpExchange;
import io.davit.apiserver.TlsServer;
import io.davit.model.json.Json;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import tools.jackson.databind.node.ObjectNode;

/** An OpenID Connect issuer on loopback that publishes its signing keys. */
final class TestIssuer implements AutoCloseable {

    private final AtomicInteger requestCount = new AtomicInteger();
    private final TlsServer server;
    private volatile ECKey signingKey = newKey();

    TestIssuer() throws IOException {
        this.server = new TlsServer(this::respond);
    }

    private void respond(HttpExchange exchange) throws IOException {
        try (exchange) {
            String body = switch (exchange.getRequestURI().getPath()) {
                case "/.well-known/openid-configuration" ->
                    Json.text(Json.object().put("issuer", url()).put("jwks_uri", url() + "/keys"));
                case "/keys" -> new JWKSet(signingKey.toPublicJWK()).toString();
                default -> "";
            };
            requestCount.incrementAndGet();
            byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(bytes.length == 0 ? 404 : 200, bytes.length == 0 ? -1 : bytes.length);
            exchange.getResponseBody().write(bytes);
        }
    }

    String url() {
        return server.url();
    }

    int requestCount() {
        return requestCount.get();
    }

    /** Replaces the signing key, and stops publishing the old one. */
    void rotateKey() {
        signingKey = newKey();
    }

    /** Returns a modifiable {@code jwt} entry for the audience {@code davit}. */
    ObjectNode jwtConfigEntry() {
        ObjectNode entry = Json.object();
        entry.putObject("issuer")
                .put("url", url())
                .put("certificateAuthority", server.caPem())
                .putArray("audiences")
                .add("davit");
        entry.putObject("claimMappings")
                .putObject("username")
                .put("claim", "sub")
                .put("prefix", "");
        return entry;
    }

    /** Returns a configuration file with these entries. */
    static String configurationJson(ObjectNode... entries) {
        ObjectNode root = Json.object()
                .put("apiVersion", "apiserver.config.k8s.io/v1")
                .put("kind", "AuthenticationConfiguration");
        for (ObjectNode entry : entries) {
            root.withArrayProperty("jwt").add(entry);
        }
        return Json.text(root);
    }

    /** Issues a valid token. The given JSON claims extend or override the defaults. */
    String issueToken(String... claims) {
        ObjectNode all = Json.object()
                .put("iss", url())
                .put("aud", "davit")
                .put("sub", "olga")
                .put("exp", Instant.now().getEpochSecond() + 60);
        for (String more : claims) {
            all.setAll(Json.parseObject(more.getBytes(StandardCharsets.UTF_8)));
        }
        try {
            JWSObject token = new JWSObject(
                    new JWSHeader.Builder(JWSAlgorithm.ES256)
                            .keyID(signingKey.getKeyID())
                            .build(),
                    new Payload(Json.text(all)));
            token.sign(new ECDSASigner(signingKey));
            return token.serialize();
        } catch (JOSEException e) {
            throw new IllegalStateException(e);
        }
    }

    private static ECKey newKey() {
        try {
            return new ECKeyGenerator(Curve.P_256)
                    .keyID(UUID.randomUUID().toString())
                    .generate();
        } catch (JOSEException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void close() {
        server.close();
    }
}
