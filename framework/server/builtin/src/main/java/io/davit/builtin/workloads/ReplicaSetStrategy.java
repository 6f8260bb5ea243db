package io.davit.builtin.workloads;

import io.davit.builtin.pods.PodSpecDefaults;
import io.davit.builtin.rules.Defaulting;
import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.model.error.FieldErrors;
import io.davit.model.name.Names;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/** Defaults and validation for ReplicaSets. */
final class ReplicaSetStrategy extends WorkloadStrategy {

    private static final List<String> COUNTS = List.of(
            "replicas",
            "fullyLabeledReplicas",
            "readyReplicas",
            "availableReplicas",
            "observedGeneration",
            "terminatingReplicas");

    ReplicaSetStrategy() {
        super(Names::dns1123Subdomain, COUNTS);
    }

    @Override
    public void defaults(ObjectNode object) {
        ObjectNode spec = Defaulting.object(object, "spec");
        Defaulting.number(spec, "replicas", 1);
        PodSpecDefaults.apply(Defaulting.object(Defaulting.object(spec, "template"), "spec"));
    }

    @Override
    protected ObjectNode newStatus() {
        return WorkloadRules.status("replicas");
    }

    @Override
    public void validate(ObjectNode object, FieldErrors errors) {
        FieldValidator fieldValidator = FieldValidator.into(errors);
        Field spec = Field.of(object).get("spec");
        fieldValidator.notNegative(spec.get("replicas"));
        fieldValidator.notNegative(spec.get("minReadySeconds"));
        // The message says "deployment", as in Kubernetes.
        WorkloadRules.neededSelector(spec.get("selector"), "deployment", fieldValidator);
        WorkloadRules.validateTemplate(spec, "ReplicaSet", fieldValidator);
    }

    @Override
    void validateCounts(Field status, Field old, FieldValidator fieldValidator) {
        ReplicaCounts.validateAtMostReplicas(
                status, List.of("fullyLabeledReplicas", "readyReplicas", "availableReplicas"), fieldValidator);
        ReplicaCounts.validateAvailableAtMost(status, "readyReplicas", "readyReplicas", fieldValidator);
    }
}
