package io.davit.apiserver.authorization;

import io.davit.rbac.Action;
import io.davit.rbac.Rights;
import io.davit.rbac.User;
import io.davit.registry.rbac.nodes.NodeAuthorizer;

/** An authorizer in the chain. */
interface ChainedAuthorizer {

    /**
     * @param usual the Node and RBAC authorizer
     */
    Opinion opinion(NodeAuthorizer usual, User user, Action action);

    Rights rights(NodeAuthorizer usual, User user, String namespace);

    default void close() {}
}
