package io.davit.builtin.policy;

import io.davit.builtin.kind.KindStrategy;
import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.builtin.rules.GoStructFormat;
import io.davit.model.error.FieldErrors;
import io.davit.model.name.Names;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/** Validation for PodDisruptionBudgets. */
final class DisruptionBudgetStrategy extends KindStrategy {

    DisruptionBudgetStrategy() {
        super(Names::pathSegment, Trait.STATUS, Trait.GENERATION);
    }

    @Override
    public void validate(ObjectNode object, FieldErrors errors) {
        FieldValidator fieldValidator = FieldValidator.reportingTo(errors);
        Field spec = Field.of(object).get("spec");
        if (spec.get("minAvailable").isPresent() && spec.get("maxUnavailable").isPresent()) {
            errors.invalid(
                    spec.path(),
                    GoStructFormat.format("PodDisruptionBudgetSpec", spec.value()),
                    "minAvailable and maxUnavailable cannot be both set");
        }
        validateIntOrPercent(spec.get("minAvailable"), fieldValidator);
        validateIntOrPercent(spec.get("maxUnavailable"), fieldValidator);
        fieldValidator.validateLabelSelector(spec.get("selector"));
        if (spec.get("unhealthyPodEvictionPolicy").isPresent()) {
            fieldValidator.validateOneOf(spec.get("unhealthyPodEvictionPolicy"), "AlwaysAllow", "IfHealthyBudget");
        }
    }

    private static void validateIntOrPercent(Field amount, FieldValidator fieldValidator) {
        if (!amount.value().isString()) {
            fieldValidator.validateNonNegative(amount);
            return;
        }
        boolean percent = fieldValidator.validateString(amount, Names::percent);
        String digits = amount.text().replace("%", "");
        if (percent && (digits.length() > 9 || Integer.parseInt(digits) > 100)) {
            fieldValidator.invalid(amount, "must not be greater than 100%");
        }
    }

    @Override
    protected void validateStatus(ObjectNode object, ObjectNode old, FieldErrors errors) {
        FieldValidator fieldValidator = FieldValidator.reportingTo(errors);
        Field status = Field.of(object).get("status");
        fieldValidator.validateConditions(status.get("conditions"));
        for (String count : List.of("disruptionsAllowed", "currentHealthy", "desiredHealthy", "expectedPods")) {
            fieldValidator.validateNonNegative(status.get(count));
        }
    }
}
