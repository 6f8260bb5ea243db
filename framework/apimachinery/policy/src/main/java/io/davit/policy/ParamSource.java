package io.davit.policy;

import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/** Looks up the parameter objects of policies. */
public interface ParamSource {

    /**
     * Returns the objects of a kind.
     *
     * @throws MisconfiguredPolicyException if the kind does not exist
     */
    ParamLister listerFor(ParamKind kind) throws MisconfiguredPolicyException;

    /** Objects of one kind. */
    interface ParamLister {

        /**
         * Returns the referenced objects, sorted by name. Callers must not modify them.
         *
         * @param namespace the request's namespace; empty for a cluster-scoped request
         * @throws MisconfiguredPolicyException if required objects are missing, or the reference does not fit the
         *     kind's scope
         */
        List<ObjectNode> find(ParamReference reference, String namespace) throws MisconfiguredPolicyException;
    }
}
