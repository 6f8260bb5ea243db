package io.davit.registry.subresource;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * The parameters of a service account token to issue.
 *
 * @param id the token's unique {@code jti} claim
 * @param boundObjects the objects that the token is bound to, keyed by {@code pod}, {@code secret} or {@code node}
 * @param warnAfter for a token with an extended lifetime, when its use starts to cause warnings; zero for never
 */
public record TokenGrant(
        String id,
        String namespace,
        BoundObject serviceAccount,
        Map<String, BoundObject> boundObjects,
        List<String> audiences,
        Instant issuedAt,
        Duration lifetime,
        Duration warnAfter) {

    public TokenGrant {
        boundObjects = Map.copyOf(boundObjects);
        audiences = List.copyOf(audiences);
    }

    /** A reference to an object at the time of issue. {@code uid} is empty if only the name was known. */
    public record BoundObject(String name, String uid) {}

    /** Issues tokens. */
    @FunctionalInterface
    public interface Issuer {

        String issue(TokenGrant grant);
    }
}
