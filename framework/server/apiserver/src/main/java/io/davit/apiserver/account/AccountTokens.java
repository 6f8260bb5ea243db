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
import io.davit.registry.cache.CachedObject;
import io.davit.registry.request.Caller;
import io.davit.registry.resource.Catalog;
import io.davit.registry.subresource.TokenGrant;
import io.davit.registry.subresource.TokenGrant.Named;
import io.davit.registry.subresource.TokenRequests;
import java.security.interfaces.RSAPublicKey;
import java.text.ParseException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * Signs tokens of service accounts, and finds out whose they are. A token is valid while its account and the object that it is bound to exist.
 *
 * @see <a href="https://kubernetes.io/docs/reference/access-authn-authz/service-accounts-admin/#bound-service-account-tokens">Bound service
 *     account tokens</a>
 */
public final class AccountTokens implements TokenGrant.Issuer {

    /** The issuer, which is also this server as an audience. */
    static final String ISSUER = TokenRequests.API_SERVER;

    private static final String EXTRA = "authentication.kubernetes.io/";
    private static final Map<String, String> RESOURCES = Map.of("pod", "pods", "secret", "secrets", "node", "nodes");

    /** On a Secret: nobody has used its token for a year, so that it will soon be deleted. */
    private static final String INVALID_SINCE = "kubernetes.io/legacy-token-invalid-since";

    /* Clocks differ, and what is being deleted may still have to end its work. */
    private static final Duration LEEWAY = Duration.ofMinutes(1);

    private static final Function<ObjectNode, Life> LIFE = Life::of;

    private final AccountKeys keys;
    private final Catalog catalog;
    private final Clock clock;

    public AccountTokens(AccountKeys keys, Catalog catalog, Clock clock) {
        this.keys = keys;
        this.catalog = catalog;
        this.clock = clock;
    }

    @Override
    public String issue(TokenGrant grant) {
        var signing = keys.signing();
        JWSHeader header = new JWSHeader.Builder(JWSAlgorithm.RS256)
                .keyID(published(AccountKeys.publicOf(signing)).getKeyID())
                .build();
        ObjectNode claims = AccountToken.claims(grant, ISSUER, UUID.randomUUID().toString());
        JWSObject token = new JWSObject(header, new Payload(Json.text(claims)));
        try {
            token.sign(new RSASSASigner(signing));
        } catch (JOSEException e) {
            throw new IllegalStateException("cannot sign with an RSA key", e);
        }
        return token.serialize();
    }

    /** What a token says that was signed here; null for any other text. */
    public @Nullable AccountToken read(String token) {
        try {
            JWSObject signed = JWSObject.parse(token);
            if (!signed.getHeader().getAlgorithm().equals(JWSAlgorithm.RS256)) {
                return null;
            }
            for (RSAPublicKey key : keys.trusted()) {
                if (signed.verify(new RSASSAVerifier(key))) {
                    return AccountToken.of(Json.parse(signed.getPayload().toBytes()), ISSUER);
                }
            }
            return null;
        } catch (ParseException | JOSEException notSignedHere) {
            return null;
        }
    }

    /** Whom the token stands for; null when it is valid no longer, or for none of these audiences. */
    public @Nullable Caller caller(AccountToken token, Collection<String> audiences) {
        Instant now = clock.instant();
        boolean valid = token.audiences().stream().anyMatch(audiences::contains)
                && now.isAfter(token.notBefore().minus(LEEWAY))
                && now.isBefore(token.expires().plus(LEEWAY))
                && lives("serviceaccounts", token.namespace(), token.account(), now)
                && boundObjectLives(token, now);
        if (!valid) {
            return null;
        }
        Caller account =
                Caller.serviceAccount(token.namespace(), token.account().name());
        return new Caller(account.name(), token.account().uid(), account.groups(), extra(token));
    }

    /** The public keys as others read them, to verify tokens themselves. */
    JWKSet published() {
        keys.signing();
        return new JWKSet(keys.trusted().stream()
                .<com.nimbusds.jose.jwk.JWK>map(AccountTokens::published)
                .toList());
    }

    private static RSAKey published(RSAPublicKey key) {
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

    /** A pod's node is named for information only. */
    private boolean boundObjectLives(AccountToken token, Instant now) {
        return token.bound().entrySet().stream()
                .filter(each -> !each.getKey().equals("node") || !token.bound().containsKey("pod"))
                .allMatch(each -> lives(
                        RESOURCES.getOrDefault(each.getKey(), ""),
                        each.getKey().equals("node") ? "" : token.namespace(),
                        each.getValue(),
                        now));
    }

    private boolean lives(String resource, String namespace, Named object, Instant now) {
        CachedObject found = catalog.get(new GroupVersionResource("", "v1", resource), namespace, object.name());
        return found != null && found.read(LIFE).contains(object.uid(), now);
    }

    private static Map<String, List<String>> extra(AccountToken token) {
        Map<String, List<String>> extra = new TreeMap<>();
        extra.put(EXTRA + "credential-id", List.of("JTI=" + token.id()));
        for (String kind : List.of("pod", "node")) {
            Named object = token.bound().get(kind);
            if (object != null) {
                extra.put(EXTRA + kind + "-name", List.of(object.name()));
                if (!object.uid().isEmpty()) {
                    extra.put(EXTRA + kind + "-uid", List.of(object.uid()));
                }
            }
        }
        return extra;
    }

    /** Of which object a name speaks, and until when. */
    private record Life(String uid, Instant end) {

        static Life of(ObjectNode object) {
            Meta meta = Meta.of(object);
            if (meta.labels().containsKey(INVALID_SINCE)) {
                return new Life(meta.uid(), Instant.EPOCH);
            }
            return new Life(meta.uid(), meta.isTerminating() ? Instant.parse(meta.deletionTimestamp()) : Instant.MAX);
        }

        boolean contains(String wanted, Instant now) {
            return uid.equals(wanted) && now.minus(LEEWAY).isBefore(end);
        }
    }
}
