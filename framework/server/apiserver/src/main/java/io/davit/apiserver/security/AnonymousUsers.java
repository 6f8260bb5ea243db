package io.davit.apiserver.security;

import io.davit.registry.request.Caller;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Lets in who shows no credentials, as {@code system:anonymous}. Whoever shows wrong ones is refused. */
public final class AnonymousUsers implements Authenticator {

    private static final Identity ANONYMOUS = Identity.of(Caller.of("system:anonymous", Identity.UNAUTHENTICATED));

    private final Predicate<String> paths;

    /** @param paths what they may ask for */
    public AnonymousUsers(Predicate<String> paths) {
        this.paths = paths;
    }

    @Override
    public @Nullable Identity identify(Credentials shown) {
        boolean nothing = shown.token().isEmpty() && shown.certificate() == null;
        return nothing && paths.test(shown.path()) ? ANONYMOUS : null;
    }
}
