package io.davit.apiserver.security;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Clock;
import java.time.Duration;
import java.util.Base64;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.security.authentication.AuthenticationServiceException;
import org.springframework.security.authentication.ReactiveAuthenticationManager;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.AuthenticationException;

/** Authenticates bearer tokens and HTTP Basic credentials with Spring Security. */
public final class AuthenticationManagerAdapter implements Authenticator {

    private static final String BASIC_PREFIX = "basic ";
    private static final Duration AUTHENTICATION_TIMEOUT = Duration.ofSeconds(10);

    /** Successes are cached as long as those of JWTs, because password hashes are slow on purpose. */
    private static final Duration CACHE_TTL = Duration.ofSeconds(10);

    private static final int CACHE_SIZE = 10_000;

    private final ReactiveAuthenticationManager authenticationManager;
    private final @Nullable Function<String, Authentication> bearerTokenConverter;
    private final ApplicationUsers users;
    private final ResponseCache<String, Identity> identityCache;

    /**
     * @param bearerTokenConverter converts a bearer token to an authentication request; null leaves tokens to other
     *     authenticators
     */
    public AuthenticationManagerAdapter(
            ReactiveAuthenticationManager authenticationManager,
            @Nullable Function<String, Authentication> bearerTokenConverter,
            ApplicationUsers users,
            Clock clock) {
        this.authenticationManager = authenticationManager;
        this.bearerTokenConverter = bearerTokenConverter;
        this.users = users;
        this.identityCache = new ResponseCache<>(CACHE_SIZE, clock);
    }

    /** Also true for cached credentials, which could expire before {@link #identify} is called. */
    @Override
    public boolean waits(Credentials credentials) {
        return credentials.token().isEmpty()
                ? !extractBasicCredentials(credentials).isEmpty()
                : bearerTokenConverter != null;
    }

    @Override
    public @Nullable Identity identify(Credentials credentials) {
        if (!credentials.token().isEmpty()) {
            return bearerTokenConverter == null
                    ? null
                    : authenticateCached(
                            "bearer " + credentials.token(), bearerTokenConverter.apply(credentials.token()));
        }
        String encoded = extractBasicCredentials(credentials);
        if (encoded.isEmpty()) {
            return null;
        }
        credentials.forbidAnonymous();
        Authentication request = toPasswordAuthentication(encoded);
        return request == null ? null : authenticateCached(BASIC_PREFIX + encoded, request);
    }

    private @Nullable Identity authenticateCached(String credentials, Authentication request) {
        String digest = StaticTokenAuthenticator.digest(credentials);
        Identity identity = identityCache.get(digest);
        if (identity == null) {
            identity = authenticate(request);
            if (identity != null) {
                identityCache.put(digest, identity, CACHE_TTL);
            }
        }
        return identity;
    }

    private @Nullable Identity authenticate(Authentication request) {
        try {
            Authentication result = authenticationManager.authenticate(request).block(AUTHENTICATION_TIMEOUT);
            return result == null
                    ? null
                    : users.toCaller(result).map(Identity::of).orElse(null);
        } catch (AuthenticationServiceException unavailable) {
            // not the client's mistake, so the caller logs it
            throw unavailable;
        } catch (AuthenticationException rejected) {
            return null;
        }
    }

    /** Returns the encoded Basic credentials; empty if there are none. */
    private static String extractBasicCredentials(Credentials credentials) {
        String header = credentials.headers().getFirst(HttpHeaders.AUTHORIZATION);
        return header != null && header.regionMatches(true, 0, BASIC_PREFIX, 0, BASIC_PREFIX.length())
                ? header.substring(BASIC_PREFIX.length()).strip()
                : "";
    }

    private static @Nullable Authentication toPasswordAuthentication(String encoded) {
        try {
            String[] parts = new String(Base64.getDecoder().decode(encoded), UTF_8).split(":", 2);
            return parts.length == 2 ? UsernamePasswordAuthenticationToken.unauthenticated(parts[0], parts[1]) : null;
        } catch (IllegalArgumentException notBase64) {
            return null;
        }
    }
}
