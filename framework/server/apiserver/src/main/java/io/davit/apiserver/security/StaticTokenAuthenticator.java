package io.davit.apiserver.security;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Authenticates the static tokens that were configured at startup. */
public final class StaticTokenAuthenticator implements Authenticator {

    private final Map<String, Identity> identitiesByDigest = new HashMap<>();

    public StaticTokenAuthenticator(List<StaticToken> tokens) {
        tokens.forEach(each -> identitiesByDigest.put(digest(each.token()), Identity.of(each.caller())));
    }

    @Override
    public @Nullable Identity identify(Credentials credentials) {
        if (credentials.token().isEmpty() || identitiesByDigest.isEmpty()) {
            return null;
        }
        ClientConnection connection = credentials.connection();
        return identitiesByDigest.get(
                connection == null ? digest(credentials.token()) : connection.tokenDigest(credentials.token()));
    }

    /** Tokens are looked up by digest to prevent timing attacks. */
    static String digest(String token) {
        try {
            byte[] hash = MessageDigest.getInstance("SHA-256").digest(token.getBytes(StandardCharsets.UTF_8));
            return HexFormat.of().formatHex(hash);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }
}
