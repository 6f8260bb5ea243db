package io.davit.rbac;

import io.davit.model.error.ApiException;

/**
 * Answers the one question of authorization: may this user do this? Requests, admission, policies and reviews all ask it here.
 *
 * @see <a href="https://kubernetes.io/docs/reference/access-authn-authz/authorization/">Authorization</a>
 */
public interface Authorizer {

    Decision decide(User user, Action action);

    /**
     * All that the user may do.
     *
     * @param namespace where, beside what she may do everywhere; empty for nowhere else
     */
    Rights rights(User user, String namespace);

    /**
     * Refuses what the user may not do.
     *
     * @throws ApiException {@code Forbidden}
     */
    default void require(User user, Action action) {
        if (decide(user, action) instanceof Decision.Deny denied) {
            throw Refusal.of(user, action, denied);
        }
    }
}
