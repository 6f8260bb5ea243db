package io.davit.diagnosis;

import io.davit.diagnosis.Diagnosis.Symptom;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeCondition;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Explains why a node accepts no pods or evicts its pods. */
final class NodeDiagnosis {

    private static final String READY_CONDITION = "Ready";

    private NodeDiagnosis() {}

    static List<String> findCauses(Node node) {
        List<String> causes = new ArrayList<>();
        List<NodeCondition> conditions = abnormalConditions(node);
        if (node.getStatus().getConditions().stream()
                .noneMatch(each -> each.getType().equals(READY_CONDITION))) {
            causes.add("its kubelet has never posted the node status");
        } else if (conditions.stream().anyMatch(each -> "Unknown".equals(each.getStatus()))) {
            causes.add("its kubelet stopped posting the node status: it is down or unreachable");
        } else {
            conditions.forEach(each -> causes.add(
                    each.getType().equals(READY_CONDITION)
                            ? "it is not ready: " + each.getMessage()
                            : (each.getType().endsWith("Pressure")
                                            ? "it is under resource pressure: "
                                            : each.getType() + ": ")
                                    + each.getMessage()));
        }
        if (Boolean.TRUE.equals(node.getSpec().getUnschedulable())) {
            causes.add("it is cordoned: run kubectl uncordon to allow new pods");
        }
        return causes;
    }

    static List<Symptom> conditionSymptoms(Node node) {
        return abnormalConditions(node).stream()
                .map(each -> new Symptom(
                        each.getType() + "=" + each.getStatus(),
                        Objects.toString(each.getReason(), ""),
                        Objects.toString(each.getMessage(), "")))
                .toList();
    }

    private static List<NodeCondition> abnormalConditions(Node node) {
        return node.getStatus().getConditions().stream()
                .filter(each -> !(each.getType().equals(READY_CONDITION) ? "True" : "False").equals(each.getStatus()))
                .toList();
    }
}
