package io.davit.apiserver.security;

import io.davit.registry.request.Caller;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.security.authentication.AuthenticationTrustResolver;
import org.springframework.security.authentication.AuthenticationTrustResolverImpl;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.GrantedAuthority;
import org.springframework.security.core.authority.FactorGrantedAuthority;

/**
 * Maps Spring Security's users to those of Kubernetes: the name becomes the username, and the authorities become the groups.
 * Whatever the prefix, the result has no name that Kubernetes reserves, because users may choose their own names.
 *
 * <p>A name is unique only within its identity provider, so it follows the provider and a {@code #}, as with kube-apiserver's
 * OIDC flags. The application's own users have no provider, and need the separator only if their name contains one.
 *
 * @param prefix prepended to usernames and groups
 */
public record ApplicationUsers(String prefix) {

    private static final String RESERVED_PREFIX = "system:";
    private static final AuthenticationTrustResolver TRUST_RESOLVER = new AuthenticationTrustResolverImpl();

    /** Returns whether this is a user who has signed in, as opposed to an anonymous one or a request to sign in. */
    public static boolean isSignedIn(@Nullable Authentication user) {
        return TRUST_RESOLVER.isAuthenticated(user);
    }

    /** Returns nothing for a user who has not signed in, or whose name is empty or reserved. Omits reserved groups. */
    public Optional<Caller> toCaller(Authentication user) {
        String name = Objects.requireNonNullElse(user.getName(), "");
        String username = prefix + qualify(IdentityProviders.of(user), name);
        if (!isSignedIn(user) || name.isEmpty() || username.startsWith(RESERVED_PREFIX)) {
            return Optional.empty();
        }
        // A factor, such as FACTOR_PASSWORD, states how the user was authenticated, not who the user is.
        String[] groups = user.getAuthorities().stream()
                .filter(authority -> !(authority instanceof FactorGrantedAuthority))
                .map(GrantedAuthority::getAuthority)
                .filter(Objects::nonNull)
                .map(authority -> prefix + authority)
                .filter(group -> !group.startsWith(RESERVED_PREFIX))
                .toArray(String[]::new);
        return Optional.of(Caller.of(username, groups));
    }

    private static String qualify(String provider, String name) {
        return provider.isEmpty() && !name.contains("#")
                ? name
                : provider.replace("%", "%25").replace("#", "%23") + "#" + name;
    }
}
