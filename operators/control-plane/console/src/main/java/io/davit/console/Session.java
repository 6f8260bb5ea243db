package io.davit.console;

import io.davit.apiserver.security.Frontend.Visitor;
import io.davit.console.IdentityProvider.Login;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What a session secret or a one-time code stands for.
 *
 * @param visitor the user at the time of sign-in
 * @param login determines the user of each request, if the user signed in through an identity provider
 */
record Session(Visitor visitor, @Nullable Login login) {

    static Session of(Visitor visitor) {
        return new Session(visitor, null);
    }

    /** Returns the current user; empty if the login has ended. May block. */
    Optional<Visitor> user() {
        return login == null ? Optional.of(visitor) : login.user();
    }
}
