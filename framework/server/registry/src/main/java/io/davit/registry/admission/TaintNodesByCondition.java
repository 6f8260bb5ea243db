package io.davit.registry.admission;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Taints new nodes as not ready, so that no pods are scheduled on them until they are.
 *
 * @see <a
 *     href="https://kubernetes.io/docs/reference/access-authn-authz/admission-controllers/#taintnodesbycondition">TaintNodesByCondition</a>
 */
public final class TaintNodesByCondition implements AdmissionPlugin {

    private static final String NOT_READY_TAINT_KEY = "node.kubernetes.io/not-ready";
    private static final String TAINT_EFFECT = "NoSchedule";

    @Override
    public String name() {
        return "TaintNodesByCondition";
    }

    @Override
    public void admit(Attributes attributes) {
        ObjectNode node = attributes.object();
        if (attributes.operation() != Operation.CREATE || node == null || !attributes.matchesResource("", "nodes")) {
            return;
        }
        ObjectNode spec = node.get("spec") instanceof ObjectNode existing ? existing : node.putObject("spec");
        for (JsonNode taint : spec.path("taints")) {
            if (taint.path("key").asString("").equals(NOT_READY_TAINT_KEY)
                    && taint.path("effect").asString("").equals(TAINT_EFFECT)) {
                return;
            }
        }
        ArrayNode taints = spec.get("taints") instanceof ArrayNode current ? current : spec.putArray("taints");
        taints.addObject().put("key", NOT_READY_TAINT_KEY).put("effect", TAINT_EFFECT);
    }
}
