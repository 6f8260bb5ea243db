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

    private volatile @Nullable Authorizer delegate;

    RbacAuthorizer() {}

    /** Sets the delegate, once the server has opened its store. */
    void setDelegate(Authorizer roles) {
        delegate = roles;
    }

    @Override
    public Decision decide(User user, Action action) {
        return delegate().decide(user, action);
    }

    @Override
    public Rights rights(User user, String namespace) {
        return delegate().rights(user, namespace);
    }

    private Authorizer delegate() {
        Authorizer roles = delegate;
        if (roles == null) {
            throw new IllegalStateException(
                    "the API server has not started yet: authorization is only available while it serves requests");
        }
        return roles;
    }
}
