package io.davit.apiserver.account;

import static org.assertj.core.api.Assertions.assertThat;

import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSObject;
import com.nimbusds.jose.Payload;
import com.nimbusds.jose.PlainObject;
import com.nimbusds.jose.crypto.MACSigner;
import io.davit.model.GroupVersionResource;
import io.davit.model.json.Json;
import io.davit.pki.HostNames;
import io.davit.pki.Keyring;
import io.davit.registry.Registry;
import io.davit.registry.request.Caller;
import io.davit.registry.request.ResourceTarget;
import io.davit.registry.resource.Body;
import io.davit.registry.subresource.TokenSubresource;
import io.davit.registry.write.DeleteRequest;
import io.davit.registry.write.Precondition;
import io.davit.registry.write.WriteOptions;
import io.davit.storage.memory.MemoryStore;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import tools.jackson.databind.node.ObjectNode;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ServiceAccountTokenIssuerTest {

    private static final List<String> AUDIENCES = List.of(TokenSubresource.API_SERVER_AUDIENCE);
    private static final Instant START_TIME = Instant.parse("2026-01-02T03:04:05Z");

    private volatile Duration clockOffset = Duration.ZERO;
    private final Clock clock = ((InstantSource) () -> START_TIME.plus(clockOffset)).withZone(ZoneOffset.UTC);
    private final Registry registry = Registry.open(MemoryStore.create(), clock);
    private final Keyring keyring = Keyring.inMemory(HostNames.ofApiServer("10.0.0.1"), clock);
    private final ServiceAccountTokenIssuer tokenIssuer =
            new ServiceAccountTokenIssuer(keyring.accountKeys(), registry.catalog(), clock);

    @AfterAll
    void close() {
        registry.close();
    }

    @Test
    void authenticatesTokenAsServiceAccount() {
        create("serviceaccounts", "robot", "{}");

        Caller caller = Objects.requireNonNull(authenticate(requestToken("robot", "{}")));

        assertThat(caller.name()).isEqualTo("system:serviceaccount:default:robot");
        assertThat(caller.extra().get("authentication.kubernetes.io/credential-id"))
                .singleElement()
                .asString()
                .startsWith("JTI=");
    }

    @Test
    void rejectsAnExpiredToken() {
        create("serviceaccounts", "hasty", "{}");
        String token = requestToken("hasty", "{\"expirationSeconds\":600}");
        try {
            clockOffset = Duration.ofSeconds(630);
            assertThat(authenticate(token)).as("clocks may differ by a minute").isNotNull();
            clockOffset = Duration.ofSeconds(661);
            assertThat(rejectionReason(token)).isEqualTo("service account token has expired");
        } finally {
            clockOffset = Duration.ZERO;
        }
    }

    @Test
    void rejectsATokenOfARecreatedServiceAccount() {
        create("serviceaccounts", "again", "{}");
        String token = requestToken("again", "{}");
        delete("serviceaccounts", "again");
        assertThat(rejectionReason(token)).isEqualTo("serviceaccounts \"again\" not found");
        create("serviceaccounts", "again", "{}");
        assertThat(rejectionReason(token)).matches("service account UID \\(.+\\) does not match claim \\(.+\\)");
    }

    @Test
    void rejectsATokenWhoseBoundObjectIsDeleted() {
        create("serviceaccounts", "bound", "{}");
        create("secrets", "s", "{}");
        String token = requestToken(
                "bound", "{\"boundObjectRef\":{\"apiVersion\":\"v1\",\"kind\":\"Secret\",\"name\":\"s\"}}");
        assertThat(authenticate(token)).isNotNull();
        delete("secrets", "s");
        assertThat(rejectionReason(token)).isEqualTo("service account token has been invalidated");
    }

    @Test
    void rejectsATokenWhoseSecretIsInvalidated() {
        create("serviceaccounts", "idle", "{}");
        create(
                "secrets",
                "old",
                "{\"metadata\":{\"labels\":{\"kubernetes.io/legacy-token-invalid-since\":\"2026-01-01\"}}}");

        assertThat(authenticate(requestToken(
                        "idle", "{\"boundObjectRef\":{\"apiVersion\":\"v1\",\"kind\":\"Secret\",\"name\":\"old\"}}")))
                .isNull();
    }

    @Test
    void rejectsTokenForDifferentAudience() {
        create("serviceaccounts", "abroad", "{}");
        ServiceAccountToken token = parseToken(requestToken("abroad", "{\"audiences\":[\"vault\"]}"));

        assertThat(rejectionReason(token))
                .isEqualTo(
                        "token audiences [\"vault\"] is invalid for the target audiences [\"https://kubernetes.default.svc\"]");
        assertThat(tokenIssuer.authenticate(token, List.of("vault"), unused -> {}))
                .isNotNull();
    }

    @Test
    void rejectsTokenNotSignedByTrustedKey() throws Exception {
        create("serviceaccounts", "forged", "{}");
        String token = requestToken("forged", "{}");
        Payload payload = JWSObject.parse(token).getPayload();
        JWSObject withPublicKey = new JWSObject(new JWSHeader(JWSAlgorithm.HS256), payload);
        withPublicKey.sign(
                new MACSigner(keyring.accountKeys().trusted().getFirst().getEncoded()));
        Keyring other = Keyring.inMemory(HostNames.ofApiServer("10.0.0.1"), clock);

        assertThat(tokenIssuer.parseAndVerify(withPublicKey.serialize())).isNull();
        assertThat(tokenIssuer.parseAndVerify(new PlainObject(payload).serialize()))
                .isNull();
        assertThat(tokenIssuer.parseAndVerify(token + "x")).isNull();
        assertThat(tokenIssuer.parseAndVerify("secret")).isNull();
        assertThat(new ServiceAccountTokenIssuer(other.accountKeys(), registry.catalog(), clock).parseAndVerify(token))
                .isNull();
    }

    private String rejectionReason(String token) {
        return rejectionReason(parseToken(token));
    }

    private String rejectionReason(ServiceAccountToken token) {
        StringBuilder reason = new StringBuilder();
        assertThat(tokenIssuer.authenticate(token, AUDIENCES, reason::append)).isNull();
        return reason.toString();
    }

    private ServiceAccountToken parseToken(String token) {
        return Objects.requireNonNull(tokenIssuer.parseAndVerify(token));
    }

    private @Nullable Caller authenticate(String token) {
        return tokenIssuer.authenticate(parseToken(token), AUDIENCES, unused -> {});
    }

    private String requestToken(String account, String spec) {
        ObjectNode request = Json.object();
        request.set("spec", Json.parse(spec));
        ResourceTarget target = new ResourceTarget(
                resourceTarget("serviceaccounts", account).servedVersion(), "default", account, "token");
        return registry.tokenRequests(tokenIssuer)
                .create(target, Body.of(request), WriteOptions.system())
                .path("status")
                .path("token")
                .asString("");
    }

    private void create(String resource, String name, String object) {
        ObjectNode created = Json.parseObject(object.getBytes(StandardCharsets.UTF_8));
        created.withObjectProperty("metadata").put("name", name);
        registry.writer().create(resourceTarget(resource, ""), Body.of(created), WriteOptions.system());
    }

    private void delete(String resource, String name) {
        registry.deleter()
                .delete(
                        resourceTarget(resource, name),
                        new DeleteRequest(null, null, Precondition.NONE),
                        WriteOptions.system());
    }

    private ResourceTarget resourceTarget(String resource, String name) {
        return ResourceTarget.of(
                Objects.requireNonNull(registry.catalog().find(new GroupVersionResource("", "v1", resource))),
                "default",
                name);
    }
}
