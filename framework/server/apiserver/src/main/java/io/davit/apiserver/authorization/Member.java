package io.davit.apiserver.authorization;

import io.davit.rbac.Action;
import io.davit.rbac.Rights;
import io.davit.rbac.User;
import io.davit.registry.rbac.nodes.NodeAuthorizer;

/** One of several authorizers that are asked in turn. */
interface Member {

    /** @param usual which knows the stored roles and the nodes */
    Opinion opinion(NodeAuthorizer usual, User user, Action action);

    Rights rights(NodeAuthorizer usual, User user, String namespace);

    default void close() {}
}
