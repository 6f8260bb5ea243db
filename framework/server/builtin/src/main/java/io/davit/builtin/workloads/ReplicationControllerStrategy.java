package io.davit.builtin.workloads;

import io.davit.builtin.pods.PodSpecDefaults;
import io.davit.builtin.pods.PodTemplateRules;
import io.davit.builtin.rules.Defaulting;
import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.kinds.DeletionRules;
import io.davit.model.error.FieldErrors;
import io.davit.model.meta.Meta;
import io.davit.model.name.Names;
import io.davit.model.selector.LabelSelector;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Defaults and validation for ReplicationControllers. The selector is a plain map; it and the labels default to the
 * template's labels.
 */
final class ReplicationControllerStrategy extends WorkloadStrategy implements DeletionRules {

    private static final List<String> STATUS_COUNT_FIELDS =
            List.of("replicas", "fullyLabeledReplicas", "readyReplicas", "availableReplicas", "observedGeneration");

    ReplicationControllerStrategy() {
        super(Names::longName, STATUS_COUNT_FIELDS);
    }

    @Override
    public void setDefaults(ObjectNode object) {
        ObjectNode spec = Defaulting.ensureObject(object, "spec");
        ObjectNode template = Defaulting.objectOrNull(spec, "template");
        if (template != null) {
            JsonNode labels = template.path("metadata").path("labels");
            if (labels.isObject() && !labels.isEmpty()) {
                if (spec.path("selector").isEmpty()) {
                    spec.set("selector", labels.deepCopy());
                }
                if (Meta.of(object).labels().isEmpty()) {
                    Meta.of(object).node().set("labels", labels.deepCopy());
                }
            }
            PodSpecDefaults.apply(Defaulting.ensureObject(template, "spec"));
        }
        Defaulting.defaultNumber(spec, "replicas", 1);
    }

    @Override
    protected ObjectNode newStatus() {
        return WorkloadRules.statusWithZeroCounts("replicas");
    }

    @Override
    protected void beforeStatusUpdate(ObjectNode object, ObjectNode old) {
        setDefaults(object);
    }

    @Override
    public void validate(ObjectNode object, FieldErrors errors) {
        FieldValidator fieldValidator = FieldValidator.reportingTo(errors);
        Field spec = Field.of(object).get("spec");
        fieldValidator.validateNonNegative(spec.get("minReadySeconds"));
        if (spec.get("selector").size() == 0) {
            fieldValidator.required(spec.get("selector"));
        }
        fieldValidator.validateNonNegative(spec.get("replicas"));
        Field template = spec.get("template");
        if (template.isAbsent()) {
            fieldValidator.required(template);
            return;
        }
        LabelSelector selector = LabelSelector.ofLabels(WorkloadRules.toStringMap(spec.get("selector")));
        if (!selector.isEverything()) {
            WorkloadRules.validateSelectorMatchesTemplate(selector, template, fieldValidator);
        }
        PodTemplateRules.validateTemplate(template, errors);
        PodTemplateRules.validateRestartPolicyAlways(template, "ReplicationController", fieldValidator);
    }

    /** Unlike for other workloads, the selector is mutable. */
    @Override
    public void validateUpdate(ObjectNode object, ObjectNode old, FieldErrors errors) {
        validate(object, errors);
    }

    @Override
    void validateReplicaCounts(Field status, Field old, FieldValidator fieldValidator) {
        ReplicaCounts.validateAtMostReplicas(
                status, List.of("fullyLabeledReplicas", "readyReplicas", "availableReplicas"), fieldValidator);
        ReplicaCounts.validateAvailableReplicasAtMost(status, "readyReplicas", "readyReplicas", fieldValidator);
    }

    @Override
    public boolean orphansByDefault() {
        return true;
    }
}
