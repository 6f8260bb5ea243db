package io.davit.schema.crd;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The CRD condition types, and accessors for conditions. */
final class CrdConditions {

    static final String NAMES_ACCEPTED = "NamesAccepted";
    static final String ESTABLISHED = "Established";
    static final String API_APPROVAL_CONFORMANT = "KubernetesAPIApprovalPolicyConformant";

    private CrdConditions() {}

    static boolean isConditionTrue(ObjectNode crd, String type) {
        for (JsonNode condition : crd.path("status").path("conditions")) {
            if (condition.path("type").asString("").equals(type)) {
                return condition.path("status").asString("").equals("True");
            }
        }
        return false;
    }
}
