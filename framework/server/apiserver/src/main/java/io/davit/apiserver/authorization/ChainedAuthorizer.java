package io.davit.apiserver.authorization;

import io.davit.rbac.Action;
import io.davit.rbac.Rights;
import io.davit.rbac.User;
import io.davit.registry.rbac.nodes.NodeAuthorizer;

/** An authorizer in the chain. */
interface ChainedAuthorizer {

    /**
     * @param delegate the Node and RBAC authorizer
     */
    Opinion authorize(NodeAuthorizer delegate, User user, Action action);

    Rights resolveRules(NodeAuthorizer delegate, User user, String namespace);

    default void close() {}
}
