package io.davit.apiserver.account;

import io.davit.model.json.Json;
import io.davit.registry.subresource.TokenGrant;
import io.davit.registry.subresource.TokenGrant.BoundObject;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The claims of a service account token.
 *
 * @param id the unique token ID
 * @param boundObjects the objects that the token is bound to, keyed by {@code pod}, {@code secret} and {@code node}
 */
public record ServiceAccountToken(
        String id,
        String namespace,
        BoundObject serviceAccount,
        Map<String, BoundObject> boundObjects,
        List<String> audiences,
        Instant notBefore,
        Instant expiresAt) {

    private static final String ISSUER_CLAIM = "iss";
    private static final String KUBERNETES_CLAIM = "kubernetes.io";
    private static final String SUBJECT_PREFIX = "system:serviceaccount:";
    private static final List<String> BINDABLE_KINDS = List.of("pod", "secret", "node");

    /** Builds the claims of a new token. */
    static ObjectNode buildClaims(TokenGrant grant, String issuer, String id) {
        long issued = grant.issuedAt().getEpochSecond();
        ObjectNode claims = Json.object();
        ArrayNode audiences = claims.putArray("aud");
        grant.audiences().forEach(audiences::add);
        claims.put("exp", issued + grant.lifetime().toSeconds())
                .put("iat", issued)
                .put(ISSUER_CLAIM, issuer)
                .put("jti", id);
        ObjectNode kubernetesClaims = claims.putObject(KUBERNETES_CLAIM);
        kubernetesClaims.put("namespace", grant.namespace());
        BINDABLE_KINDS.forEach(kind ->
                putReference(kubernetesClaims, kind, grant.boundObjects().get(kind)));
        putReference(kubernetesClaims, "serviceaccount", grant.serviceAccount());
        if (!grant.warnAfter().isZero()) {
            kubernetesClaims.put("warnafter", issued + grant.warnAfter().toSeconds());
        }
        return claims.put("nbf", issued)
                .put(
                        "sub",
                        SUBJECT_PREFIX + grant.namespace() + ":"
                                + grant.serviceAccount().name());
    }

    private static void putReference(ObjectNode claims, String kind, @Nullable BoundObject object) {
        if (object != null) {
            ObjectNode reference = claims.putObject(kind).put("name", object.name());
            if (!object.uid().isEmpty()) {
                reference.put("uid", object.uid());
            }
        }
    }

    /** Parses claims. Returns null if they have another issuer or name no service account. */
    static @Nullable ServiceAccountToken fromClaims(JsonNode claims, String issuer) {
        JsonNode kubernetesClaims = claims.path(KUBERNETES_CLAIM);
        BoundObject account = parseReference(kubernetesClaims.path("serviceaccount"));
        if (!claims.path(ISSUER_CLAIM).asString("").equals(issuer) || account == null) {
            return null;
        }
        Map<String, BoundObject> bound = new LinkedHashMap<>();
        for (String kind : BINDABLE_KINDS) {
            BoundObject object = parseReference(kubernetesClaims.path(kind));
            if (object != null) {
                bound.put(kind, object);
            }
        }
        List<String> audiences = new ArrayList<>();
        claims.path("aud").forEach(each -> audiences.add(each.asString("")));
        return new ServiceAccountToken(
                claims.path("jti").asString(""),
                kubernetesClaims.path("namespace").asString(""),
                account,
                bound,
                audiences,
                Instant.ofEpochSecond(claims.path("nbf").asLong(0)),
                Instant.ofEpochSecond(claims.path("exp").asLong(0)));
    }

    private static @Nullable BoundObject parseReference(JsonNode object) {
        String name = object.path("name").asString("");
        return name.isEmpty() ? null : new BoundObject(name, object.path("uid").asString(""));
    }
}
