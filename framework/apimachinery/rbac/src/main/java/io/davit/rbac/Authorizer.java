package io.davit.rbac;

import io.davit.model.error.ApiException;

/**
 * Decides whether a user may perform an action. Used for requests, admission, policies and access reviews.
 *
 * @see <a href="https://kubernetes.io/docs/reference/access-authn-authz/authorization/">Authorization</a>
 */
public interface Authorizer {

    Decision decide(User user, Action action);

    /**
     * Returns all of a user's permissions.
     *
     * @param namespace the namespace to include in addition to cluster-wide permissions, or empty for none
     */
    Rights rights(User user, String namespace);

    /**
     * Checks that the user may perform the action.
     *
     * @throws ApiException {@code Forbidden}
     */
    default void require(User user, Action action) {
        if (decide(user, action) instanceof Decision.Deny denied) {
            throw Refusal.of(user, action, denied);
        }
    }
}
