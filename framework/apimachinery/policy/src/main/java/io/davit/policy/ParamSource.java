package io.davit.policy;

import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/** Looks up the parameter objects of policies. */
public interface ParamSource {

    /**
     * The objects of a kind.
     *
     * @throws MisconfiguredPolicyException when there is no such kind
     */
    Objects of(ParamKind kind) throws MisconfiguredPolicyException;

    /** Objects of one kind. */
    interface Objects {

        /**
         * Those that a reference names, in the order of their names; not to be changed.
         *
         * @param namespace the request's; empty when it is in none
         * @throws MisconfiguredPolicyException when there should be some and are none, or the reference does not fit the kind
         */
        List<ObjectNode> find(ParamReference reference, String namespace) throws MisconfiguredPolicyException;
    }
}
