package io.davit.builtin.devices;

import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.Rules;
import io.davit.builtin.rules.Shown;
import io.davit.model.error.FieldPath;
import io.davit.model.json.Json;
import io.davit.model.name.Names;
import java.util.HashSet;
import java.util.Locale;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.StringNode;

/** Validation shared by DeviceClasses, ResourceClaims and ResourceSlices. */
final class DeviceRules {

    private static final int MOST_CONDITIONS = 4;
    private static final int MOST_SELECTORS = 32;
    private static final int LONGEST_PARAMETERS = 10 * 1024;
    private static final int LONGEST_EXPRESSION = 10 * 1024;

    private DeviceRules() {}

    static void selectors(Field selectors, Rules rules) {
        if (selectors.size() > MOST_SELECTORS) {
            rules.errors().tooMany(selectors.path(), selectors.size(), MOST_SELECTORS);
        }
        for (Field selector : selectors.items()) {
            Field cel = selector.get("cel");
            if (cel.isAbsent()) {
                rules.required(cel);
            } else {
                expression(cel.get("expression"), rules);
            }
        }
    }

    /** Validates a CEL expression. One that is too long is not compiled. */
    private static void expression(Field expression, Rules rules) {
        if (expression.text().length() > LONGEST_EXPRESSION) {
            rules.tooLong(expression, LONGEST_EXPRESSION);
        } else {
            DeviceExpressions.check(expression, rules);
        }
    }

    static void configuration(Field configuration, Rules rules) {
        Field opaque = configuration.get("opaque");
        if (opaque.isAbsent()) {
            rules.required(opaque);
            return;
        }
        driver(opaque.get("driver"), rules);
        rawObject(opaque.get("parameters"), rules);
    }

    /** Validates driver-specific JSON: the parameters of a configuration, or the data of a device status. */
    static void rawObject(Field raw, Rules rules) {
        if (raw.isAbsent()) {
            rules.required(raw);
        } else if (!raw.value().isObject()) {
            rules.errors().invalid(raw.path(), "<value omitted>", "must be a valid JSON object");
        } else if (Json.text(raw.value()).length() > LONGEST_PARAMETERS) {
            rules.errors().tooLong(raw.path(), LONGEST_PARAMETERS);
        }
    }

    static void driver(Field driver, Rules rules) {
        if (rules.needed(driver)) {
            rules.tooLong(driver, Names.LABEL_MAX);
            Names.dns1123Subdomain(driver.text().toLowerCase(Locale.ROOT))
                    .forEach(wrong -> rules.invalid(driver, wrong));
        }
    }

    static void effect(Field effect, boolean needed, Rules rules) {
        if (effect.isZero()) {
            if (needed) {
                rules.required(effect);
            }
        } else {
            rules.oneOf(effect, "NoExecute", "NoSchedule", "None");
        }
    }

    /** Formats node selector terms for error messages. */
    static JsonNode terms(Field terms) {
        return Shown.listOf("NodeSelectorTerm", terms.value());
    }

    /** Validates a fully qualified name: a domain and an identifier. */
    static void fullName(Field name, Rules rules) {
        qualifiedName(name.text(), name.path(), rules);
        if (name.text().indexOf('/') < 0) {
            rules.invalidText(name, "a fully qualified name must be a domain and a name separated by a slash");
        }
    }

    /** Validates an identifier with an optional domain. Like Kubernetes, it accepts names with more than one slash. */
    static void qualifiedName(String name, FieldPath path, Rules rules) {
        String[] parts = name.split("/", -1);
        if (parts.length == 1) {
            identifier(parts[0], path, rules);
        } else if (parts.length == 2) {
            if (parts[0].isEmpty()) {
                rules.errors().invalid(path, "", "the domain must not be empty");
            } else {
                driver(Field.of(StringNode.valueOf(parts[0]), path), rules);
            }
            if (parts[1].isEmpty()) {
                rules.errors().invalid(path, "", "the name must not be empty");
            } else {
                identifier(parts[1], path, rules);
            }
        }
    }

    private static void identifier(String identifier, FieldPath path, Rules rules) {
        if (identifier.length() > 32) {
            rules.errors().tooLong(path, 32);
        }
        Names.cIdentifier(identifier).forEach(wrong -> rules.errors().invalid(path, identifier, wrong));
    }

    static void poolName(Field name, Rules rules) {
        if (rules.needed(name)) {
            rules.tooLong(name, Names.SUBDOMAIN_MAX);
            for (String part : name.text().split("/", -1)) {
                Names.dns1123Subdomain(part).forEach(wrong -> rules.errors().invalid(name.path(), part, wrong));
            }
        }
    }

    /** Validates the binding conditions of a device or of an allocation result. */
    static void bindingConditions(Field device, Rules rules) {
        Field binding = device.get("bindingConditions");
        Field failing = device.get("bindingFailureConditions");
        conditionTypes(binding, rules);
        conditionTypes(failing, rules);
        rules.noDuplicates(binding.items());
        Set<String> seen = new HashSet<>();
        for (Field condition : failing.items()) {
            if (!seen.add(condition.text())) {
                rules.errors().duplicate(condition.path(), condition.text());
            }
            if (binding.texts().contains(condition.text())) {
                rules.invalidText(condition, "bindingFailureConditions must not overlap with bindingConditions");
            }
        }
        if (binding.size() == 0 && failing.size() > 0) {
            rules.invalid(binding, "bindingConditions are required to use bindingFailureConditions");
        }
        if (failing.size() == 0 && binding.size() > 0) {
            rules.invalid(failing, "bindingFailureConditions are required to use bindingConditions");
        }
    }

    private static void conditionTypes(Field conditions, Rules rules) {
        if (conditions.size() > MOST_CONDITIONS) {
            rules.errors().tooMany(conditions.path(), conditions.size(), MOST_CONDITIONS);
        } else {
            conditions.items().forEach(rules::qualifiedName);
        }
    }
}
