package io.davit.apiserver.security;

import io.davit.registry.request.Caller;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Authenticates requests without credentials as {@code system:anonymous}. Requests with invalid credentials are still
 * rejected.
 */
public final class AnonymousAuthenticator implements Authenticator {

    private static final Identity ANONYMOUS_IDENTITY =
            Identity.of(Caller.of("system:anonymous", Identity.UNAUTHENTICATED_GROUP));

    private final Predicate<String> anonymousPaths;

    /**
     * @param anonymousPaths the paths that allow anonymous access
     */
    public AnonymousAuthenticator(Predicate<String> anonymousPaths) {
        this.anonymousPaths = anonymousPaths;
    }

    @Override
    public @Nullable Identity identify(Credentials credentials) {
        return credentials.isAnonymous() && anonymousPaths.test(credentials.path()) ? ANONYMOUS_IDENTITY : null;
    }
}
