package io.davit.apiserver.account;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSObject;
import com.nimbusds.jose.Payload;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.crypto.RSASSAVerifier;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.KeyUse;
import com.nimbusds.jose.jwk.RSAKey;
import io.davit.model.GroupVersionResource;
import io.davit.model.json.Json;
import io.davit.model.meta.Meta;
import io.davit.pki.AccountKeys;
import io.davit.registry.request.Caller;
import io.davit.registry.resource.Catalog;
import io.davit.registry.subresource.TokenGrant;
import io.davit.registry.subresource.TokenGrant.BoundObject;
import io.davit.registry.subresource.TokenSubresource;
import io.davit.registry.watchcache.CachedObject;
import java.security.interfaces.RSAPublicKey;
import java.text.ParseException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * Signs and validates service account tokens. A token is valid while its service account and its bound object exist.
 *
 * @see <a
 *     href="https://kubernetes.io/docs/reference/access-authn-authz/service-accounts-admin/#bound-service-account-tokens">Bound
 *     service account tokens</a>
 */
public final class ServiceAccountTokenIssuer implements TokenGrant.Issuer {

    /** The issuer URL, which is also this server's audience. */
    static final String ISSUER_URL = TokenSubresource.API_SERVER_AUDIENCE;

    private static final String USER_EXTRA_KEY_PREFIX = "authentication.kubernetes.io/";
    private static final Map<String, String> RESOURCES_BY_KIND =
            Map.of("pod", "pods", "secret", "secrets", "node", "nodes");

    /** Marks a Secret whose legacy token has been unused for a year and will soon be deleted. */
    private static final String INVALID_SINCE_LABEL = "kubernetes.io/legacy-token-invalid-since";

    /* Clocks differ, and what is being deleted may still have to end its work. */
    private static final Duration CLOCK_SKEW_LEEWAY = Duration.ofMinutes(1);

    private static final Function<ObjectNode, BoundObjectState> BOUND_OBJECT_STATE_READER = BoundObjectState::of;

    private final AccountKeys signingKeys;
    private final Catalog catalog;
    private final Clock clock;

    public ServiceAccountTokenIssuer(AccountKeys signingKeys, Catalog catalog, Clock clock) {
        this.signingKeys = signingKeys;
        this.catalog = catalog;
        this.clock = clock;
    }

    @Override
    public String issue(TokenGrant grant) {
        var signing = signingKeys.signing();
        JWSHeader header = new JWSHeader.Builder(JWSAlgorithm.RS256)
                .keyID(toJwk(AccountKeys.publicOf(signing)).getKeyID())
                .build();
        ObjectNode claims = ServiceAccountToken.buildClaims(grant, ISSUER_URL, grant.id());
        JWSObject token = new JWSObject(header, new Payload(Json.text(claims)));
        try {
            token.sign(new RSASSASigner(signing));
        } catch (JOSEException e) {
            throw new IllegalStateException("cannot sign with an RSA key", e);
        }
        return token.serialize();
    }

    /** Returns the claims of a token that this server signed, or null for any other string. */
    public @Nullable ServiceAccountToken parseAndVerify(String token) {
        try {
            JWSObject signed = JWSObject.parse(token);
            if (!signed.getHeader().getAlgorithm().equals(JWSAlgorithm.RS256)) {
                return null;
            }
            for (RSAPublicKey key : signingKeys.trusted()) {
                if (signed.verify(new RSASSAVerifier(key))) {
                    return ServiceAccountToken.fromClaims(
                            Json.parse(signed.getPayload().toBytes()), ISSUER_URL);
                }
            }
            return null;
        } catch (ParseException | JOSEException e) {
            return null;
        }
    }

    /**
     * Returns the service account that the token stands for, or null if the token is not valid for any of the audiences.
     *
     * @param rejections receives the reason why it is not, in the words of kube-apiserver
     */
    public @Nullable Caller authenticate(
            ServiceAccountToken token, Collection<String> audiences, Consumer<String> rejections) {
        Optional<String> rejection = findRejectionReason(token, audiences, clock.instant());
        if (rejection.isPresent()) {
            rejections.accept(rejection.get());
            return null;
        }
        Caller account =
                Caller.serviceAccount(token.namespace(), token.serviceAccount().name());
        return new Caller(account.name(), token.serviceAccount().uid(), account.groups(), userExtra(token));
    }

    /** Returns the public keys as a JWK set, for external token verification. */
    JWKSet publicKeySet() {
        signingKeys.signing();
        return new JWKSet(signingKeys.trusted().stream()
                .<com.nimbusds.jose.jwk.JWK>map(ServiceAccountTokenIssuer::toJwk)
                .toList());
    }

    private static RSAKey toJwk(RSAPublicKey key) {
        try {
            return new RSAKey.Builder(key)
                    .keyUse(KeyUse.SIGNATURE)
                    .algorithm(JWSAlgorithm.RS256)
                    .keyIDFromThumbprint()
                    .build();
        } catch (JOSEException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }

    private Optional<String> findRejectionReason(ServiceAccountToken token, Collection<String> audiences, Instant now) {
        if (token.audiences().stream().noneMatch(audiences::contains)) {
            return Optional.of("token audiences %s is invalid for the target audiences %s"
                    .formatted(formatAudiences(token.audiences()), formatAudiences(audiences)));
        }
        if (!now.isAfter(token.notBefore().minus(CLOCK_SKEW_LEEWAY))) {
            return Optional.of("service account token is not valid yet");
        }
        if (!now.isBefore(token.expiresAt().plus(CLOCK_SKEW_LEEWAY))) {
            return Optional.of("service account token has expired");
        }
        return validateServiceAccount(token, now).or(() -> validateBoundObjects(token, now));
    }

    private Optional<String> validateServiceAccount(ServiceAccountToken token, Instant now) {
        BoundObject account = token.serviceAccount();
        BoundObjectState lifetime = findBoundObjectState("serviceaccounts", token.namespace(), account);
        if (lifetime == null) {
            return Optional.of("serviceaccounts " + Json.quote(account.name()) + " not found");
        }
        if (!lifetime.uid().equals(account.uid())) {
            return Optional.of(
                    "service account UID (%s) does not match claim (%s)".formatted(lifetime.uid(), account.uid()));
        }
        return lifetime.isExpired(now)
                ? Optional.of("service account %s/%s has been deleted".formatted(token.namespace(), account.name()))
                : Optional.empty();
    }

    private Optional<String> validateBoundObjects(ServiceAccountToken token, Instant now) {
        for (Map.Entry<String, BoundObject> bound : token.boundObjects().entrySet()) {
            String kind = bound.getKey();
            boolean node = kind.equals("node");
            if (node && token.boundObjects().containsKey("pod")) {
                continue; // A pod's node is named for information only.
            }
            String claimed = bound.getValue().uid();
            BoundObjectState lifetime = findBoundObjectState(
                    RESOURCES_BY_KIND.getOrDefault(kind, ""), node ? "" : token.namespace(), bound.getValue());
            if (lifetime != null && !lifetime.uid().equals(claimed)) {
                return Optional.of("%s UID (%s) does not match service account %s ref claim (%s)"
                        .formatted(kind, lifetime.uid(), kind, claimed));
            }
            if (lifetime == null || lifetime.isExpired(now)) {
                return Optional.of("service account token has been invalidated");
            }
        }
        return Optional.empty();
    }

    private @Nullable BoundObjectState findBoundObjectState(String resource, String namespace, BoundObject object) {
        CachedObject cached = catalog.get(new GroupVersionResource("", "v1", resource), namespace, object.name());
        return cached == null ? null : cached.readMemoized(BOUND_OBJECT_STATE_READER);
    }

    private static String formatAudiences(Collection<String> audiences) {
        return audiences.stream().map(Json::quote).collect(Collectors.joining(" ", "[", "]"));
    }

    private static Map<String, List<String>> userExtra(ServiceAccountToken token) {
        Map<String, List<String>> extra = new TreeMap<>();
        extra.put(USER_EXTRA_KEY_PREFIX + "credential-id", List.of("JTI=" + token.id()));
        for (String kind : List.of("pod", "node")) {
            BoundObject object = token.boundObjects().get(kind);
            if (object != null) {
                extra.put(USER_EXTRA_KEY_PREFIX + kind + "-name", List.of(object.name()));
                if (!object.uid().isEmpty()) {
                    extra.put(USER_EXTRA_KEY_PREFIX + kind + "-uid", List.of(object.uid()));
                }
            }
        }
        return extra;
    }

    /** The UID of a named object, and when tokens bound to it stop being valid. */
    private record BoundObjectState(String uid, Instant expiresAt) {

        static BoundObjectState of(ObjectNode object) {
            Meta meta = Meta.of(object);
            if (meta.labels().containsKey(INVALID_SINCE_LABEL)) {
                return new BoundObjectState(meta.uid(), Instant.EPOCH);
            }
            return new BoundObjectState(
                    meta.uid(), meta.isTerminating() ? Instant.parse(meta.deletionTimestamp()) : Instant.MAX);
        }

        boolean isExpired(Instant now) {
            return !now.minus(CLOCK_SKEW_LEEWAY).isBefore(expiresAt);
        }
    }
}
