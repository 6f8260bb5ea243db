package io.davit.standalone.client;

import io.fabric8.kubernetes.client.KubernetesClient;
import org.jspecify.annotations.Nullable;
import org.springframework.security.access.AccessDeniedException;
import org.springframework.security.authentication.AuthenticationCredentialsNotFoundException;
import org.springframework.security.core.Authentication;

/**
 * Provides clients that call the application's API server in the process. Authorization, admission, quotas and the audit log
 * apply as to any request, and the clients read the resource classes as the operators do.
 *
 * <p>Each call returns a new client, which keeps its user on any thread. It needs to be closed only if it has opened a watch or a
 * stream. Its methods block, so call them on a scheduler such as {@code Schedulers.boundedElastic()} in a WebFlux application.
 *
 * <p>A client repeats no request. A write that fails with a server error or a timeout may still have taken effect.
 *
 * <p>The bean also exists if the application uses a cluster, as in an {@code @OperatorTest}. Its methods then throw {@link
 * IllegalStateException}.
 */
public interface StandaloneClients {

    /**
     * Returns a client for a user of Spring Security. {@code jane} with the authority {@code ROLE_DEV} is the user {@code app:jane}
     * in the group {@code app:ROLE_DEV}, unless {@code davit.server.authentication-manager.prefix} has another prefix. The
     * name of a user from OAuth 2.0, OIDC or SAML includes the identity provider, as in {@code app:github#1234}.
     *
     * @throws AuthenticationCredentialsNotFoundException if the user is null or anonymous, or has not been authenticated
     * @throws AccessDeniedException if the user's name is empty, or would start with {@code system:}
     */
    KubernetesClient forUser(@Nullable Authentication user);

    /** Calls {@link #forUser} with the user in this thread's security context. A WebFlux application has no such context. */
    KubernetesClient forCurrentUser();

    /** Returns a client in the group {@code system:masters}, to which RBAC does not apply. */
    KubernetesClient forAdministrator();
}
