package io.davit.apiserver.security;

import io.davit.registry.request.Caller;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Authenticates requests without credentials as {@code system:anonymous}. Requests with invalid credentials are still
 * rejected.
 */
public final class AnonymousAuthenticator implements Authenticator {

    private static final Identity ANONYMOUS =
            Identity.of(Caller.of("system:anonymous", Identity.UNAUTHENTICATED_GROUP));

    private final Predicate<String> paths;

    /**
     * @param paths the paths that allow anonymous access
     */
    public AnonymousAuthenticator(Predicate<String> paths) {
        this.paths = paths;
    }

    @Override
    public @Nullable Identity identify(Credentials credentials) {
        return credentials.isAnonymous() && paths.test(credentials.path()) ? ANONYMOUS : null;
    }
}
