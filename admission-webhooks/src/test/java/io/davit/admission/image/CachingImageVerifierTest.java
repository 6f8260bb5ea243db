package io.davit.admission.image;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.hash.Hashing;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.davit.admission.cluster.ApiPullSecretSource;
import io.davit.admission.cluster.ClusterReader;
import io.davit.admission.registry.AllowedRegistries;
import io.davit.admission.registry.PullSecrets;
import io.davit.admission.registry.RegistryTransport;
import io.davit.admission.signature.KeySigner;
import io.davit.await.Await;
import io.davit.model.image.ImageReference;
import io.davit.model.json.Json;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Uses a mock of a hosted registry: with bearer tokens, the referrers API, and blobs on another host. */
class CachingImageVerifierTest {

    private static final String DIGEST = "sha256:" + "a".repeat(64);
    private static final String SIGNATURE_PREDICATE_TYPE = "https://sigstore.dev/cosign/sign/v1";
    private static final Verification VERIFIED = new Verification.Verified(DIGEST);

    private final Map<String, String> contentByDigest = new ConcurrentHashMap<>();
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private final ArrayNode referrers = Json.array();
    private final KeyPair keyPair = KeyPairGenerator.getInstance("EC").generateKeyPair();
    private final HttpServer registry =
            HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0, "/", this::serveRegistry);
    private final HttpServer blobServer =
            HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0, "/", this::serveBlob);
    private volatile HttpServer tokenServer = registry;
    private volatile String taggedDigest = DIGEST;
    private volatile String token = "t";
    private volatile boolean challengesExpiredTokens = true;
    private final AtomicInteger tokenRequests = new AtomicInteger();
    private volatile Instant now = Instant.EPOCH;
    private CachingImageVerifier verifier = verifierAllowing(registry, blobServer);

    CachingImageVerifierTest() throws IOException, GeneralSecurityException {
        registry.start();
        blobServer.start();
    }

    @AfterEach
    void stop() {
        verifier.close();
        registry.stop(0);
        blobServer.stop(0);
    }

    @Test
    void cachesVerifiedDigestsButResolvesTagsAgain() throws Exception {
        attachReferrer(signBundle(SIGNATURE_PREDICATE_TYPE, DIGEST));
        assertThat(verify(":1", "shop")).isEqualTo(VERIFIED);
        assertThat(requests).contains("blob with Authorization null");

        requests.clear();
        now = Instant.EPOCH.plusSeconds(3_000);
        assertThat(verify(":other@" + DIGEST, "shop")).isEqualTo(VERIFIED);
        assertThat(requests).isEmpty();

        taggedDigest = "sha256:" + "b".repeat(64);
        Await.atMost(Duration.ofSeconds(30))
                .untilAsserted(() -> assertThat(verify(":1", "shop")).asString().contains("no valid signature"));
        referrers.removeAll();
        now = Instant.EPOCH.plusSeconds(4_000);
        assertThat(verify("@" + DIGEST, "shop")).asString().contains("it has no signature");
    }

    @Test
    void doesNotShareResultWithNamespaceLackingPullSecret() throws Exception {
        attachReferrer(signBundle(SIGNATURE_PREDICATE_TYPE, DIGEST));
        assertThat(verify("@" + DIGEST, "shop")).isEqualTo(VERIFIED);
        assertThat(verify("@" + DIGEST, "other")).asString().contains("denied access");
    }

    @Test
    void doesNotAcceptAnAttestationAsASignature() throws Exception {
        attachReferrer(signBundle("https://spdx.dev/Document", DIGEST));
        assertThat(verify(":1", "shop")).asString().contains("no valid signature");
    }

    @Test
    void skipsDamagedAndOversizedSignatures() throws Exception {
        attachReferrer(signBundle(SIGNATURE_PREDICATE_TYPE, DIGEST) + " ".repeat(2 << 20));
        assertThat(verify(":1", "shop")).asString().contains("cannot be read");
        Stream.of(
                        signBundle(SIGNATURE_PREDICATE_TYPE, DIGEST),
                        "<html>",
                        "[]",
                        "{\"dsseEnvelope\": {\"payload\": \"?\"}}")
                .forEach(this::attachReferrer);
        assertThat(verify(":2", "shop")).isEqualTo(VERIFIED);
    }

    @Test
    void contactsOnlyAllowedHosts() throws Exception {
        attachReferrer(signBundle(SIGNATURE_PREDICATE_TYPE, DIGEST));
        verifier.close();
        verifier = verifierAllowing(blobServer);
        assertThat(verify(":1", "shop")).asString().contains(host(registry) + " is not in");
        assertThat(requests).isEmpty();

        verifier.close();
        verifier = verifierAllowing(registry);
        assertThat(verify(":1", "shop")).asString().contains(host(blobServer) + " is not in");
        tokenServer = blobServer;
        token = "next";
        assertThat(verify(":2", "shop")).asString().contains(host(blobServer) + " is not in");
        assertThat(requests).containsOnly("registry");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void reusesATokenUntilItIsRejected(boolean challenges) throws Exception {
        challengesExpiredTokens = challenges;
        attachReferrer(signBundle(SIGNATURE_PREDICATE_TYPE, DIGEST));
        assertThat(verify("@" + DIGEST, "shop")).isEqualTo(VERIFIED);
        assertThat(verify(":1", "shop")).isEqualTo(VERIFIED);
        assertThat(tokenRequests).as("one for each pull secret").hasValue(2);

        token = "next";

        assertThat(verify(":2", "shop")).isEqualTo(VERIFIED);
        assertThat(tokenRequests).hasValue(4);
    }

    private Verification verify(String version, String namespace) {
        return verifier.verify(
                        ImageReference.parse(host(registry) + "/app" + version).orElseThrow(),
                        List.of(new KeySigner(keyPair.getPublic())),
                        namespace,
                        Json.object())
                .join();
    }

    private CachingImageVerifier verifierAllowing(HttpServer... servers) throws GeneralSecurityException {
        AllowedRegistries allowed = new AllowedRegistries(
                Stream.of(servers).map(each -> "http://" + host(each)).toList());
        return new CachingImageVerifier(
                new RegistryTransport(allowed, ""),
                new PullSecrets(new ApiPullSecretSource((path, _) -> readCoreObject(path)), "guard", List.of(), true),
                Duration.ofHours(1),
                Duration.ofSeconds(2),
                () -> now);
    }

    private ObjectNode readCoreObject(String path) {
        ObjectNode object = Json.object();
        String name = path.replace("/api/v1/namespaces/shop/", "");
        switch (name) {
            case "serviceaccounts/default" ->
                Stream.of("missing", "stale", "current")
                        .forEach(each -> object.withArray("/imagePullSecrets")
                                .addObject()
                                .put("name", each));
            case "secrets/stale", "secrets/current" ->
                object.putObject("data").put(".dockerconfigjson", base64("""
                    {"auths": {"https://%s/v1/": {"username": "ci", "password": "%s"}}}""".formatted(host(registry), name)));
            default -> throw new ClusterReader.RequestFailedException(404, "not found");
        }
        return object;
    }

    private String signBundle(String predicate, String digest) throws GeneralSecurityException {
        String statement = """
                {"predicateType": "%s", "subject": [{"digest": {"sha256": "%s"}}]}""".formatted(predicate, digest.substring(7));
        Signature signature = Signature.getInstance("SHA256withECDSA");
        signature.initSign(keyPair.getPrivate());
        signature.update(("DSSEv1 28 application/vnd.in-toto+json " + statement.length() + " " + statement)
                .getBytes(StandardCharsets.UTF_8));
        return """
                {"dsseEnvelope": {"payload": "%s", "signatures": [{"sig": "%s"}]}}""".formatted(base64(statement), Base64.getEncoder().encodeToString(signature.sign()));
    }

    private void attachReferrer(String bundle) {
        referrers.addObject().put("digest", storeContent("""
                {"layers": [{"mediaType": "application/vnd.dev.sigstore.bundle.v0.3+json", "digest": "%s"}]}""".formatted(storeContent(bundle))));
    }

    private String storeContent(String text) {
        String digest = "sha256:" + Hashing.sha256().hashString(text, StandardCharsets.UTF_8);
        contentByDigest.put(digest, text);
        return digest;
    }

    private void serveRegistry(HttpExchange exchange) throws IOException {
        requests.add("registry");
        String path = exchange.getRequestURI().getPath();
        String last = path.substring(path.lastIndexOf('/') + 1);
        String authorization = exchange.getRequestHeaders().getFirst("Authorization");
        if (exchange.getRequestURI().toString().equals("/token?service=mock&scope=repository:app:pull")) {
            tokenRequests.incrementAndGet();
            respond(
                    exchange,
                    ("Basic " + base64("ci:secrets/current")).equals(authorization) ? 200 : 401,
                    Json.text(Json.object().put("token", token)));
        } else if (!challengesExpiredTokens && authorization != null && !authorization.equals("Bearer " + token)) {
            respond(exchange, 403, "");
        } else if (!("Bearer " + token).equals(authorization)) {
            exchange.getResponseHeaders()
                    .add(
                            "WWW-Authenticate",
                            "Bearer realm=\"http://" + host(tokenServer) + "/token\",service=\"mock\"");
            respond(exchange, 401, "");
        } else if (exchange.getRequestMethod().equals("HEAD")) {
            exchange.getResponseHeaders().add("Docker-Content-Digest", taggedDigest);
            respond(exchange, 200, "");
        } else if (path.contains("/blobs/")) {
            exchange.getResponseHeaders().add("Location", "http://" + host(blobServer) + "/" + last);
            respond(exchange, 307, "");
        } else if (path.contains("/referrers/")) {
            respond(exchange, 200, "{\"manifests\": " + referrers + "}");
        } else {
            respond(exchange, contentByDigest.containsKey(last) ? 200 : 404, contentByDigest.getOrDefault(last, ""));
        }
    }

    private void serveBlob(HttpExchange exchange) throws IOException {
        requests.add("blob with Authorization " + exchange.getRequestHeaders().getFirst("Authorization"));
        respond(
                exchange,
                200,
                contentByDigest.getOrDefault(exchange.getRequestURI().getPath().substring(1), ""));
    }

    private static void respond(HttpExchange exchange, int status, String body) throws IOException {
        try (exchange) {
            exchange.sendResponseHeaders(status, body.isEmpty() ? -1 : 0);
            if (!body.isEmpty()) {
                exchange.getResponseBody().write(body.getBytes(StandardCharsets.UTF_8));
            }
        }
    }

    private static String host(HttpServer server) {
        return "127.0.0.1:" + server.getAddress().getPort();
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }
}
