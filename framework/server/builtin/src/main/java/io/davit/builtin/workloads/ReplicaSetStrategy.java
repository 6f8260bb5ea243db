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

    private static final List<String> STATUS_COUNT_FIELDS = List.of(
            "replicas",
            "fullyLabeledReplicas",
            "readyReplicas",
            "availableReplicas",
            "observedGeneration",
            "terminatingReplicas");

    ReplicaSetStrategy() {
        super(Names::dns1123Subdomain, STATUS_COUNT_FIELDS);
    }

    @Override
    public void setDefaults(ObjectNode object) {
        ObjectNode spec = Defaulting.ensureObject(object, "spec");
        Defaulting.defaultNumber(spec, "replicas", 1);
        PodSpecDefaults.apply(Defaulting.ensureObject(Defaulting.ensureObject(spec, "template"), "spec"));
    }

    @Override
    protected ObjectNode newStatus() {
        return WorkloadRules.statusWithZeroCounts("replicas");
    }

    @Override
    public void validate(ObjectNode object, FieldErrors errors) {
        FieldValidator fieldValidator = FieldValidator.reportingTo(errors);
        Field spec = Field.of(object).get("spec");
        fieldValidator.validateNonNegative(spec.get("replicas"));
        fieldValidator.validateNonNegative(spec.get("minReadySeconds"));
        // The message says "deployment", as in Kubernetes.
        WorkloadRules.requireSelector(spec.get("selector"), "deployment", fieldValidator);
        WorkloadRules.validateTemplate(spec, "ReplicaSet", fieldValidator);
    }

    @Override
    void validateReplicaCounts(Field status, Field old, FieldValidator fieldValidator) {
        ReplicaCounts.validateAtMostReplicas(
                status, List.of("fullyLabeledReplicas", "readyReplicas", "availableReplicas"), fieldValidator);
        ReplicaCounts.validateAvailableReplicasAtMost(status, "readyReplicas", "readyReplicas", fieldValidator);
    }
}
