package io.davit.test;

import io.davit.apiserver.review.ReviewEvaluator;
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
record RecordingAuthorizer(Authorizer delegate, Map<String, ServiceAccountRequestLog> requestLogsByUser)
        implements Authorizer {

    /** The admission plugins that reject a request unless the user has additional permissions. */
    private static final Set<Class<?>> AUTHORIZING_PLUGINS =
            Set.of(CreateOnUpdateAuthorization.class, OwnerReferencesPermissionEnforcement.class);

    @Override
    public Decision decide(User user, Action action) {
        Decision decision = delegate.decide(user, action);
        ServiceAccountRequestLog requests = requestLogsByUser.get(user.name());
        if (requests != null && action instanceof Action.OnResource resourceAction) {
            recordRequest(requests, resourceAction, decision.allowed());
        }
        return decision;
    }

    /**
     * Only real requests have an API version. Checks without one come from admission for the same request, or from
     * access reviews.
     */
    private static void recordRequest(ServiceAccountRequestLog requests, Action.OnResource action, boolean allowed) {
        boolean isRequest = !action.version().isEmpty();
        if (allowed && (isRequest || !isCalledFrom(Set.of(ReviewEvaluator.class)))) {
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
        return delegate.rights(user, namespace);
    }
}
