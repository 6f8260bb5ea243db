package io.davit.builtin.workloads;

import io.davit.builtin.pods.PodTemplateRules;
import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.model.error.ApiException;
import io.davit.model.json.Json;
import io.davit.model.meta.Meta;
import io.davit.model.name.Names;
import io.davit.model.selector.LabelSelector;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Validation shared by workloads, such as that the selector matches the template's labels. */
final class WorkloadRules {

    private WorkloadRules() {}

    /** Requires a valid, non-empty selector. {@code kind} appears in the message. */
    static void requireSelector(Field selector, String kind, FieldValidator fieldValidator) {
        if (selector.isAbsent()) {
            fieldValidator.required(selector);
            return;
        }
        fieldValidator.validateLabelSelector(selector);
        validateSelectorNotEmpty(selector, kind, fieldValidator);
    }

    static void validateSelectorNotEmpty(Field selector, String kind, FieldValidator fieldValidator) {
        if (selector.get("matchLabels").size()
                        + selector.get("matchExpressions").size()
                == 0) {
            fieldValidator.invalid(selector, "empty selector is invalid for " + kind);
        }
    }

    /** Parses the selector; returns null if it is invalid. */
    static @Nullable LabelSelector parseSelector(Field selector) {
        try {
            return LabelSelector.of(selector.value());
        } catch (ApiException notValid) {
            return null;
        }
    }

    /** Validates the pod template of a long-running workload. */
    static void validateTemplate(Field spec, String kind, FieldValidator fieldValidator) {
        Field template = spec.get("template");
        LabelSelector selector = parseSelector(spec.get("selector"));
        if (selector == null) {
            fieldValidator.invalid(spec.get("selector"), "invalid label selector");
            return;
        }
        if (!selector.isEverything()) {
            validateSelectorMatchesTemplate(selector, template, fieldValidator);
        }
        PodTemplateRules.validateTemplate(template, fieldValidator.errors());
        PodTemplateRules.validateRestartPolicyAlways(template, kind, fieldValidator);
    }

    static void validateSelectorMatchesTemplate(LabelSelector selector, Field template, FieldValidator fieldValidator) {
        Field labels = template.get("metadata").get("labels");
        if (!selector.matches(toStringMap(labels))) {
            fieldValidator.invalid(labels, "`selector` does not match template `labels`");
        }
    }

    static TreeMap<String, String> toStringMap(Field map) {
        TreeMap<String, String> all = new TreeMap<>();
        map.entries().forEach(entry -> all.put(entry.key(), entry.value().text()));
        return all;
    }

    /** Validates a non-negative integer or percentage. */
    static void validateIntOrPercent(Field amount, FieldValidator fieldValidator) {
        if (amount.value().isString()) {
            fieldValidator.validateString(amount, Names::percent);
        } else {
            fieldValidator.validateNonNegative(amount);
        }
    }

    static void validateAtMost100Percent(Field amount, FieldValidator fieldValidator) {
        if (amount.value().isString() && isPercent(amount) && parsePercent(amount) > 100) {
            fieldValidator.invalid(amount, "must not be greater than 100%");
        }
    }

    /** Returns the numeric value of an integer, a numeric string or a percentage; 0 for anything else. */
    static long intOrPercentValue(Field amount) {
        if (!amount.value().isString()) {
            return amount.longValue();
        }
        if (isPercent(amount)) {
            return parsePercent(amount);
        }
        return amount.text().matches("[-+]?[0-9]{1,18}") ? Long.parseLong(amount.text()) : 0;
    }

    private static boolean isPercent(Field amount) {
        return Names.percent(amount.text()).isEmpty();
    }

    private static long parsePercent(Field amount) {
        String digits = amount.text().substring(0, amount.text().length() - 1);
        return digits.length() > 9 ? Long.MAX_VALUE : Long.parseLong(digits);
    }

    static void validateImmutable(String field, Field spec, Field old, FieldValidator fieldValidator) {
        fieldValidator.validateImmutable(spec.get(field), old.get(field));
    }

    /** Warns if the workload's name is unsuitable as the prefix of its pods' names. */
    static void addNameWarnings(ObjectNode object, Consumer<String> warn) {
        List<String> problems = Names.dns1123Label(Meta.of(object).name());
        if (!problems.isEmpty()) {
            warn.accept(
                    "metadata.name: this is used in Pod names and hostnames, which can result in surprising behavior; a DNS"
                            + " label is recommended: [" + String.join(" ", problems) + "]");
        }
    }

    static ObjectNode statusWithZeroCounts(String... countFields) {
        ObjectNode status = Json.object();
        for (String field : countFields) {
            status.put(field, 0);
        }
        return status;
    }

    /** Returns whether the object is new or its generation changed, in which case warnings are sent again. */
    static boolean isNewGeneration(ObjectNode object, @Nullable ObjectNode old) {
        return old == null || Meta.of(object).generation() != Meta.of(old).generation();
    }

    static boolean isSet(@Nullable JsonNode node) {
        return node != null && !node.isNull();
    }
}
