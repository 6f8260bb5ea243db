package io.davit.test;

import io.davit.apiserver.security.Authenticator;
import io.davit.apiserver.security.Credentials;
import io.davit.apiserver.security.Identity;
import io.davit.apiserver.security.StaticToken;
import io.davit.apiserver.security.StaticTokenAuthenticator;
import io.davit.registry.request.Caller;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Opaque tokens for the service accounts of the operators under test. A signed token would need an RSA key, which takes
 * a test JVM up to several seconds to generate.
 */
final class ServiceAccountTokens implements Authenticator {

    private final List<StaticToken> tokens = new ArrayList<>();
    private volatile Authenticator delegate = new StaticTokenAuthenticator(List.of());

    synchronized String issue(String namespace, String name) {
        String token = UUID.randomUUID().toString();
        tokens.add(new StaticToken(token, Caller.serviceAccount(namespace, name)));
        delegate = new StaticTokenAuthenticator(tokens);
        return token;
    }

    @Override
    public @Nullable Identity identify(Credentials credentials) {
        return delegate.identify(credentials);
    }
}
