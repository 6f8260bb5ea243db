package io.davit.builtin.batch;

import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.model.name.Labels;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Validates the {@code podFailurePolicy} and {@code successPolicy} of a Job.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/workloads/controllers/job/#pod-failure-policy">Pod failure
 *     policy</a>
 */
final class JobPolicyRules {

    private static final int MAX_RULES = 20;
    private static final int MAX_POD_CONDITION_PATTERNS = 20;
    private static final int MAX_EXIT_CODES = 255;
    private static final int MAX_SUCCEEDED_INDEXES_LENGTH = 64 * 1024;
    private static final List<String> POD_FAILURE_ACTIONS = List.of("Count", "FailIndex", "FailJob", "Ignore");

    private JobPolicyRules() {}

    static void validatePodFailurePolicy(Field spec, FieldValidator fieldValidator) {
        Field policy = spec.get("podFailurePolicy");
        if (policy.isAbsent()) {
            return;
        }
        Field list = policy.get("rules");
        if (list.size() > MAX_RULES) {
            fieldValidator.errors().tooMany(list.path(), list.size(), MAX_RULES);
        }
        Set<String> containerNames = new HashSet<>();
        Field template = spec.get("template").get("spec");
        template.get("containers")
                .items()
                .forEach(each -> containerNames.add(each.get("name").text()));
        template.get("initContainers")
                .items()
                .forEach(each -> containerNames.add(each.get("name").text()));
        list.items().forEach(rule -> validateFailureRule(spec, rule, containerNames, fieldValidator));
    }

    private static void validateFailureRule(
            Field spec, Field rule, Set<String> containerNames, FieldValidator fieldValidator) {
        Field action = rule.get("action");
        if (action.text().isEmpty()) {
            fieldValidator.required(action, validValuesMessage(POD_FAILURE_ACTIONS));
        } else if (action.textEquals("FailIndex")) {
            if (spec.get("backoffLimitPerIndex").isAbsent()) {
                fieldValidator.invalid(action, "requires the backoffLimitPerIndex to be set");
            }
        } else {
            fieldValidator.validateOneOf(action, POD_FAILURE_ACTIONS.toArray(String[]::new));
        }
        Field codes = rule.get("onExitCodes");
        Field conditions = rule.get("onPodConditions");
        if (codes.isPresent()) {
            validateExitCodes(codes, containerNames, fieldValidator);
        }
        if (conditions.size() > 0) {
            validateOnPodConditions(conditions, fieldValidator);
        }
        if (codes.isPresent() && conditions.size() > 0) {
            fieldValidator
                    .errors()
                    .invalid(rule.path(), "specifying both OnExitCodes and OnPodConditions is not supported");
        }
        if (codes.isAbsent() && conditions.size() == 0) {
            fieldValidator
                    .errors()
                    .invalid(rule.path(), "specifying one of OnExitCodes and OnPodConditions is required");
        }
    }

    private static String validValuesMessage(List<String> values) {
        return "valid values: ["
                + String.join(
                        " ", values.stream().map(each -> "\"" + each + "\"").toList()) + "]";
    }

    private static void validateExitCodes(Field codes, Set<String> containerNames, FieldValidator fieldValidator) {
        Field operator = codes.get("operator");
        if (operator.text().isEmpty()) {
            fieldValidator.required(operator, validValuesMessage(List.of("In", "NotIn")));
        } else {
            fieldValidator.validateOneOf(operator, "In", "NotIn");
        }
        Field container = codes.get("containerName");
        if (container.isPresent() && !containerNames.contains(container.text())) {
            fieldValidator.invalid(
                    container, "must be one of the container or initContainer names in the pod template");
        }
        Field values = codes.get("values");
        if (values.size() == 0) {
            fieldValidator.errors().invalid(values.path(), List.of(), "at least one value is required");
        } else if (values.size() > MAX_EXIT_CODES) {
            fieldValidator.errors().tooMany(values.path(), values.size(), MAX_EXIT_CODES);
        }
        boolean ordered = true;
        long before = Long.MIN_VALUE;
        Set<Long> seen = new HashSet<>();
        for (Field value : values.items()) {
            if (operator.textEquals("In") && value.longValue() == 0) {
                fieldValidator.invalid(value, "must not be 0 for the In operator");
            }
            if (!seen.add(value.longValue())) {
                fieldValidator.errors().duplicate(value.path(), value.longValue());
            }
            ordered &= before <= value.longValue();
            before = value.longValue();
        }
        if (!ordered) {
            fieldValidator.invalid(values, "must be ordered");
        }
    }

    private static void validateOnPodConditions(Field conditions, FieldValidator fieldValidator) {
        List<String> statuses = List.of("False", "True", "Unknown");
        if (conditions.size() > MAX_POD_CONDITION_PATTERNS) {
            fieldValidator.errors().tooMany(conditions.path(), conditions.size(), MAX_POD_CONDITION_PATTERNS);
        }
        for (Field pattern : conditions.items()) {
            fieldValidator.validateString(pattern.get("type"), Labels::key);
            Field status = pattern.get("status");
            if (status.text().isEmpty()) {
                fieldValidator.required(status, validValuesMessage(statuses));
            } else {
                fieldValidator.validateOneOf(status, statuses.toArray(String[]::new));
            }
        }
    }

    static void validateSuccessPolicy(Field spec, FieldValidator fieldValidator) {
        Field list = spec.get("successPolicy").get("rules");
        if (list.size() == 0) {
            fieldValidator.required(list, "at least one rules must be specified when the successPolicy is specified");
        }
        if (list.size() > MAX_RULES) {
            fieldValidator.errors().tooMany(list.path(), list.size(), MAX_RULES);
        }
        list.items().forEach(rule -> validateSuccessRule(spec.get("completions").longValue(), rule, fieldValidator));
    }

    private static void validateSuccessRule(long completions, Field rule, FieldValidator fieldValidator) {
        Field indexes = rule.get("succeededIndexes");
        Field count = rule.get("succeededCount");
        if (indexes.isAbsent() && count.isAbsent()) {
            fieldValidator.required(rule, "at least one of succeededCount or succeededIndexes must be specified");
        }
        long total = 0;
        if (indexes.isPresent()) {
            fieldValidator.validateMaxLength(indexes, MAX_SUCCEEDED_INDEXES_LENGTH);
            IndexRanges parsed = IndexRanges.parse(indexes.text(), completions);
            total = parsed.indexCount();
            if (!parsed.parseError().isEmpty()) {
                fieldValidator.invalid(indexes, "error parsing succeededIndexes: " + parsed.parseError());
            }
        }
        if (count.isPresent()) {
            fieldValidator.validateNonNegative(count);
            if (count.longValue() > completions) {
                fieldValidator.invalid(
                        count,
                        "must be less than or equal to " + completions + " (the number of specified completions)");
            }
            if (indexes.isPresent() && count.longValue() > total) {
                fieldValidator.invalid(
                        count,
                        "must be less than or equal to " + total
                                + " (the number of indexes in the specified succeededIndexes field)");
            }
        }
    }
}
