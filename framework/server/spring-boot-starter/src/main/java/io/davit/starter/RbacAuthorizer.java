package io.davit.starter;

import io.davit.rbac.Action;
import io.davit.rbac.Authorizer;
import io.davit.rbac.Decision;
import io.davit.rbac.Rights;
import io.davit.rbac.User;
import org.jspecify.annotations.Nullable;

/**
 * The default authorizer, which uses the stored RBAC roles and bindings. An application's own {@link Authorizer} bean
 * replaces it, and may delegate to it:
 *
 * <pre>{@code
 * @Bean
 * Authorizer authorizer(RbacAuthorizer rbac) {
 *     return new OfficeHours(rbac);
 * }
 * }</pre>
 */
public final class RbacAuthorizer implements Authorizer {

    private volatile @Nullable Authorizer stored;

    RbacAuthorizer() {}

    /** Sets the delegate, once the server has opened its store. */
    void decideBy(Authorizer roles) {
        stored = roles;
    }

    @Override
    public Decision decide(User user, Action action) {
        return stored().decide(user, action);
    }

    @Override
    public Rights rights(User user, String namespace) {
        return stored().rights(user, namespace);
    }

    private Authorizer stored() {
        Authorizer roles = stored;
        if (roles == null) {
            throw new IllegalStateException(
                    "the API server has not started yet: authorization is only available while it serves requests");
        }
        return roles;
    }
}
