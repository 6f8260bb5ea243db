package io.davit.builtin.workloads;

import io.davit.builtin.pods.PodSpecDefaults;
import io.davit.builtin.pods.PodTemplateRules;
import io.davit.builtin.rules.Defaulting;
import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.builtin.rules.GoStructFormat;
import io.davit.builtin.rules.SemanticEquality;
import io.davit.kinds.DecodingValidator;
import io.davit.model.error.FieldErrors;
import io.davit.model.error.FieldPath;
import io.davit.model.meta.Meta;
import io.davit.model.name.Names;
import io.davit.model.selector.LabelSelector;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/**
 * Defaults and validation for DaemonSets, including the deprecated template generation annotation.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/workloads/controllers/daemonset/">DaemonSet</a>
 */
final class DaemonSetStrategy extends WorkloadStrategy implements DecodingValidator {

    private static final String TEMPLATE_GENERATION_ANNOTATION = "deprecated.daemonset.template.generation";
    private static final List<String> STATUS_COUNT_FIELDS = List.of(
            "currentNumberScheduled",
            "numberMisscheduled",
            "desiredNumberScheduled",
            "numberReady",
            "observedGeneration",
            "updatedNumberScheduled",
            "numberAvailable",
            "numberUnavailable",
            "collisionCount");

    DaemonSetStrategy() {
        super(Names::dns1123Subdomain, STATUS_COUNT_FIELDS);
    }

    @Override
    public void setDefaults(ObjectNode object) {
        ObjectNode spec = Defaulting.ensureObject(object, "spec");
        ObjectNode strategy = Defaulting.ensureObject(spec, "updateStrategy");
        Defaulting.defaultStringIfEmpty(strategy, "type", "RollingUpdate");
        boolean rolls = strategy.path("type").asString("").equals("RollingUpdate");
        ObjectNode rollingUpdate = rolls
                ? Defaulting.ensureObject(strategy, "rollingUpdate")
                : Defaulting.objectOrNull(strategy, "rollingUpdate");
        if (rollingUpdate != null) {
            setIfAbsent(rollingUpdate, "maxUnavailable", rolls ? 1 : 0);
            setIfAbsent(rollingUpdate, "maxSurge", 0);
        }
        Defaulting.defaultNumber(spec, "revisionHistoryLimit", 10);
        PodSpecDefaults.apply(Defaulting.ensureObject(Defaulting.ensureObject(spec, "template"), "spec"));
        // Kubernetes keeps this number in its internal type, and always writes it to the annotation.
        if (!Meta.of(object).annotations().containsKey(TEMPLATE_GENERATION_ANNOTATION)) {
            Meta.of(object).annotation(TEMPLATE_GENERATION_ANNOTATION, "0");
        }
    }

    private static void setIfAbsent(ObjectNode rollingUpdate, String field, int value) {
        if (!WorkloadRules.isSet(rollingUpdate.get(field))) {
            rollingUpdate.put(field, value);
        }
    }

    @Override
    protected ObjectNode newStatus() {
        return WorkloadRules.statusWithZeroCounts(
                "currentNumberScheduled", "numberMisscheduled", "desiredNumberScheduled", "numberReady");
    }

    @Override
    protected void beforeCreate(ObjectNode object) {
        super.beforeCreate(object);
        long requested = templateGeneration(object);
        Meta.of(object).annotation(TEMPLATE_GENERATION_ANNOTATION, Long.toString(Math.max(1, requested)));
    }

    @Override
    protected void beforeUpdate(ObjectNode object, ObjectNode old) {
        super.beforeUpdate(object, old);
        long before = templateGeneration(old);
        boolean changed = !SemanticEquality.equal(
                object.path("spec").get("template"), old.path("spec").get("template"));
        Meta.of(object).annotation(TEMPLATE_GENERATION_ANNOTATION, Long.toString(changed ? before + 1 : before));
    }

    @Override
    protected void beforeStatusUpdate(ObjectNode object, ObjectNode old) {
        Meta.of(object).annotation(TEMPLATE_GENERATION_ANNOTATION, Long.toString(templateGeneration(old)));
    }

    @Override
    public String findDecodingError(ObjectNode body) {
        String text = Meta.of(body).annotations().get(TEMPLATE_GENERATION_ANNOTATION);
        return text == null ? "" : NumericAnnotation.findParseError(text);
    }

    private static long templateGeneration(ObjectNode object) {
        return NumericAnnotation.parseOrZero(
                Meta.of(object).annotations().getOrDefault(TEMPLATE_GENERATION_ANNOTATION, ""));
    }

    @Override
    public void validate(ObjectNode object, FieldErrors errors) {
        FieldValidator fieldValidator = FieldValidator.reportingTo(errors);
        Field spec = Field.of(object).get("spec");
        Field template = spec.get("template");
        Field selectorField = spec.get("selector");
        fieldValidator.validateLabelSelector(selectorField);
        LabelSelector selector = WorkloadRules.parseSelector(selectorField);
        if (selector != null) {
            WorkloadRules.validateSelectorMatchesTemplate(selector, template, fieldValidator);
        }
        if (selectorField.isPresent()) {
            WorkloadRules.validateSelectorNotEmpty(selectorField, "daemonset", fieldValidator);
        }
        PodTemplateRules.validateTemplate(template, errors);
        PodTemplateRules.validateRestartPolicyAlways(template, "DaemonSet", fieldValidator);
        fieldValidator.validateNonNegative(spec.get("minReadySeconds"));
        fieldValidator.validateNonNegative(FieldPath.of("spec", "templateGeneration"), templateGeneration(object));
        validateStrategy(spec.get("updateStrategy"), fieldValidator);
        fieldValidator.validateNonNegative(spec.get("revisionHistoryLimit"));
    }

    private static void validateStrategy(Field strategy, FieldValidator fieldValidator) {
        switch (strategy.get("type").text()) {
            case "OnDelete" -> {
                // The rolling update parameters are ignored.
            }
            case "RollingUpdate" -> validateRollingUpdate(strategy.get("rollingUpdate"), fieldValidator);
            default ->
                fieldValidator
                        .errors()
                        .notSupported(
                                strategy.path(),
                                GoStructFormat.format("DaemonSetUpdateStrategy", strategy.value()),
                                List.of("RollingUpdate", "OnDelete"));
        }
    }

    private static void validateRollingUpdate(Field rollingUpdate, FieldValidator fieldValidator) {
        Field unavailable = rollingUpdate.get("maxUnavailable");
        Field surge = rollingUpdate.get("maxSurge");
        WorkloadRules.validateIntOrPercent(unavailable, fieldValidator);
        WorkloadRules.validateIntOrPercent(surge, fieldValidator);
        boolean hasUnavailable = WorkloadRules.intOrPercentValue(unavailable) != 0;
        boolean hasSurge = WorkloadRules.intOrPercentValue(surge) != 0;
        if (hasUnavailable && hasSurge) {
            fieldValidator.invalid(surge, "may not be set when maxUnavailable is non-zero");
        } else if (!hasUnavailable && !hasSurge) {
            fieldValidator.required(unavailable, "cannot be 0 when maxSurge is 0");
        }
        WorkloadRules.validateAtMost100Percent(unavailable, fieldValidator);
        WorkloadRules.validateAtMost100Percent(surge, fieldValidator);
    }

    /** Unlike for other workloads, errors for immutable fields are reported first. */
    @Override
    public void validateUpdate(ObjectNode object, ObjectNode old, FieldErrors errors) {
        Field before = Field.of(old).get("spec");
        WorkloadRules.validateImmutable(
                "selector", Field.of(object).get("spec"), before, FieldValidator.reportingTo(errors));
        validate(object, errors);
    }

    @Override
    void validateReplicaCounts(Field status, Field old, FieldValidator fieldValidator) {
        ReplicaCounts.validateCollisionCount(status, old, fieldValidator);
    }

    @Override
    boolean usesNameAsPodPrefix() {
        return false;
    }
}
