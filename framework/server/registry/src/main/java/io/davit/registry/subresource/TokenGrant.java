package io.davit.registry.subresource;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * A token that a service account is to get.
 *
 * @param bound the objects that it ends with, by what tokens call them: {@code pod}, {@code secret} or {@code node}
 * @param warnAfter when its use is to be warned of, for one that lasts longer than was asked for; zero for never
 */
public record TokenGrant(
        String namespace,
        Named account,
        Map<String, Named> bound,
        List<String> audiences,
        Instant issued,
        Duration lifetime,
        Duration warnAfter) {

    public TokenGrant {
        bound = Map.copyOf(bound);
        audiences = List.copyOf(audiences);
    }

    /** An object that there was when the token was made. The {@code uid} is empty where only the name was known. */
    public record Named(String name, String uid) {}

    /** Makes tokens. */
    @FunctionalInterface
    public interface Issuer {

        String issue(TokenGrant grant);
    }
}
