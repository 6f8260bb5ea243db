package io.davit.builtin.autoscaling;

import io.davit.builtin.kind.KindStrategy;
import io.davit.builtin.rules.Defaulting;
import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.model.error.FieldErrors;
import io.davit.model.name.Names;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/** Defaults and validation for HorizontalPodAutoscalers, as {@code autoscaling/v2} objects. */
final class AutoscalerStrategy extends KindStrategy {

    AutoscalerStrategy() {
        super(Names::dns1123Subdomain, Trait.STATUS);
    }

    @Override
    public void setDefaults(ObjectNode object) {
        AutoscalerDefaults.apply(Defaulting.ensureObject(object, "spec"));
    }

    @Override
    protected void beforeCreate(ObjectNode object) {
        AutoscalerConverter.dropAnnotations(object);
    }

    @Override
    protected void beforeUpdate(ObjectNode object, ObjectNode old) {
        AutoscalerConverter.dropAnnotations(object);
    }

    @Override
    protected void beforeStatusUpdate(ObjectNode object, ObjectNode old) {
        AutoscalerConverter.dropAnnotations(object);
    }

    @Override
    public void validate(ObjectNode object, FieldErrors errors) {
        validateAutoscaler(object, false, errors);
        MetricRules.validateContainerNames(
                Field.of(object).get("spec", "metrics"), List.of(), FieldValidator.reportingTo(errors));
    }

    @Override
    public void validateUpdate(ObjectNode object, ObjectNode old, FieldErrors errors) {
        Field before = Field.of(old).get("spec", "scaleTargetRef", "apiVersion");
        validateAutoscaler(
                object,
                Field.of(object).get("spec", "scaleTargetRef", "apiVersion").semanticallyEquals(before),
                errors);
        MetricRules.validateContainerNames(
                Field.of(object).get("spec", "metrics"),
                Field.of(old).get("spec", "metrics").items(),
                FieldValidator.reportingTo(errors));
    }

    private static void validateAutoscaler(ObjectNode object, boolean apiVersionUnchanged, FieldErrors errors) {
        Field spec = Field.of(object).get("spec");
        FieldValidator fieldValidator = FieldValidator.reportingTo(errors);
        validateReplicas(spec.get("minReplicas"), spec.get("maxReplicas"), fieldValidator);
        Field target = spec.get("scaleTargetRef");
        validateReference(target, fieldValidator);
        if (!apiVersionUnchanged) {
            validateApiVersion(target, fieldValidator);
        }
        MetricRules.validateMetrics(spec, fieldValidator);
        for (String direction : List.of("scaleUp", "scaleDown")) {
            Field scaling = spec.get("behavior", direction);
            if (scaling.isPresent()) {
                validateScalingRules(scaling, fieldValidator);
            }
        }
    }

    private static void validateReplicas(Field min, Field max, FieldValidator fieldValidator) {
        if (min.isPresent() && min.longValue() < 1) {
            fieldValidator.invalid(min, "must be greater than or equal to 1");
        }
        if (max.longValue() == 0) {
            fieldValidator.required(max, "must be set and greater than 0");
        } else if (max.longValue() < 0) {
            fieldValidator.invalid(max, "must be greater than or equal to 1");
        }
        if (min.isPresent() && max.longValue() < min.longValue()) {
            fieldValidator
                    .errors()
                    .invalid(max.path(), max.longValue(), "must be greater than or equal to `minReplicas`");
        }
    }

    static void validateReference(Field reference, FieldValidator fieldValidator) {
        fieldValidator.validateRequiredString(reference.get("kind"), Names::pathSegment);
        fieldValidator.validateRequiredString(reference.get("name"), Names::pathSegment);
    }

    /** Validates the target's API version. Only a ReplicationController may be in the core group. */
    private static void validateApiVersion(Field target, FieldValidator fieldValidator) {
        Field version = target.get("apiVersion");
        int slashes = version.text().length() - version.text().replace("/", "").length();
        boolean controller = version.textEquals("v1") && target.get("kind").textEquals("ReplicationController");
        if (slashes > 1) {
            fieldValidator.reportInvalidString(version, "unexpected GroupVersion string: " + version.text());
        } else if (!controller && version.text().indexOf('/') <= 0) {
            fieldValidator.reportInvalidString(version, "apiVersion must specify API group");
        }
    }

    private static void validateScalingRules(Field scaling, FieldValidator fieldValidator) {
        Field window = scaling.get("stabilizationWindowSeconds");
        if (window.longValue() < 0) {
            fieldValidator.invalid(window, "must be greater than or equal to zero");
        }
        if (window.longValue() > 3600) {
            fieldValidator.invalid(window, "must be less than or equal to 3600");
        }
        if (scaling.get("selectPolicy").isPresent()) {
            fieldValidator.validateOneOf(scaling.get("selectPolicy"), "Disabled", "Max", "Min");
        }
        Field policies = scaling.get("policies");
        if (policies.size() == 0) {
            fieldValidator.required(policies, "must specify at least one Policy");
        }
        for (Field policy : policies.items()) {
            fieldValidator.validateOneOf(policy.get("type"), "Percent", "Pods");
            validatePositive(policy.get("value"), fieldValidator);
            validatePositive(policy.get("periodSeconds"), fieldValidator);
            if (policy.get("periodSeconds").longValue() > 1800) {
                fieldValidator.invalid(policy.get("periodSeconds"), "must be less than or equal to 1800");
            }
        }
        fieldValidator.validateNonNegativeQuantity(scaling.get("tolerance"));
    }

    private static void validatePositive(Field number, FieldValidator fieldValidator) {
        if (number.longValue() <= 0) {
            fieldValidator.errors().invalid(number.path(), number.longValue(), "must be greater than zero");
        }
    }

    @Override
    protected void validateStatus(ObjectNode object, ObjectNode old, FieldErrors errors) {
        Field status = Field.of(object).get("status");
        FieldValidator.reportingTo(errors).validateNonNegative(status.get("currentReplicas"));
        FieldValidator.reportingTo(errors).validateNonNegative(status.get("desiredReplicas"));
    }
}
