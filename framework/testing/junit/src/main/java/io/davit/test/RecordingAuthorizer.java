package io.davit.test;

import io.davit.apiserver.review.Reviews;
import io.davit.rbac.Action;
import io.davit.rbac.Authorizer;
import io.davit.rbac.Decision;
import io.davit.rbac.Rights;
import io.davit.rbac.User;
import io.davit.registry.rbac.CreateOnUpdateAuthorization;
import io.davit.registry.rbac.OwnerReferencesPermissionEnforcement;
import java.util.Map;
import java.util.Set;

/** An authorizer that delegates, and records the decisions for selected accounts. */
record RecordingAuthorizer(Authorizer usual, Map<String, AccountRequests> accounts) implements Authorizer {

    /** The admission plugins that reject a request unless the user has additional permissions. */
    private static final Set<Class<?>> AUTHORIZING_PLUGINS =
            Set.of(CreateOnUpdateAuthorization.class, OwnerReferencesPermissionEnforcement.class);

    @Override
    public Decision decide(User user, Action action) {
        Decision decision = usual.decide(user, action);
        AccountRequests requests = accounts.get(user.name());
        if (requests != null && action instanceof Action.OnResource on) {
            recordRequest(requests, on, decision.allowed());
        }
        return decision;
    }

    /**
     * Only real requests have an API version. Checks without one come from admission for the same request, or from
     * access reviews.
     */
    private static void recordRequest(AccountRequests requests, Action.OnResource action, boolean allowed) {
        boolean isRequest = !action.version().isEmpty();
        if (allowed && (isRequest || !isCalledFrom(Set.of(Reviews.class)))) {
            requests.recordAllowed(action);
        } else if (!allowed && (isRequest || isCalledFrom(AUTHORIZING_PLUGINS))) {
            requests.recordDenied(action);
        }
    }

    private static boolean isCalledFrom(Set<Class<?>> classes) {
        return StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
                .walk(frames -> frames.anyMatch(frame -> classes.contains(frame.getDeclaringClass())));
    }

    @Override
    public Rights rights(User user, String namespace) {
        return usual.rights(user, namespace);
    }
}
