package io.davit.apiserver.authorization;

import io.davit.rbac.Action;
import io.davit.rbac.Rights;
import io.davit.rbac.User;
import io.davit.registry.rbac.nodes.NodeAuthorizer;

/** An authorizer in the chain. */
interface ChainedAuthorizer {

    /**
     * @param nodeAndRbac the Node and RBAC authorizer
     */
    AuthorizerResult authorize(NodeAuthorizer nodeAndRbac, User user, Action action);

    Rights resolveRules(NodeAuthorizer nodeAndRbac, User user, String namespace);

    default void close() {}
}
