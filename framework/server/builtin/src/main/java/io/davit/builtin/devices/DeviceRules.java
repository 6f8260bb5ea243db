package io.davit.builtin.devices;

import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.builtin.rules.GoStructFormat;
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

    private static final int MAX_BINDING_CONDITIONS = 4;
    private static final int MAX_SELECTORS = 32;
    private static final int MAX_PARAMETERS_LENGTH = 10 * 1024;
    private static final int MAX_EXPRESSION_LENGTH = 10 * 1024;

    private DeviceRules() {}

    static void validateSelectors(Field selectors, FieldValidator fieldValidator) {
        if (selectors.size() > MAX_SELECTORS) {
            fieldValidator.errors().tooMany(selectors.path(), selectors.size(), MAX_SELECTORS);
        }
        for (Field selector : selectors.items()) {
            Field cel = selector.get("cel");
            if (cel.isAbsent()) {
                fieldValidator.required(cel);
            } else {
                validateExpression(cel.get("expression"), fieldValidator);
            }
        }
    }

    /** Validates a CEL expression. One that is too long is not compiled. */
    private static void validateExpression(Field expression, FieldValidator fieldValidator) {
        if (expression.text().length() > MAX_EXPRESSION_LENGTH) {
            fieldValidator.validateMaxLength(expression, MAX_EXPRESSION_LENGTH);
        } else {
            DeviceExpressions.validate(expression, fieldValidator);
        }
    }

    static void validateConfiguration(Field configuration, FieldValidator fieldValidator) {
        Field opaque = configuration.get("opaque");
        if (opaque.isAbsent()) {
            fieldValidator.required(opaque);
            return;
        }
        validateDriver(opaque.get("driver"), fieldValidator);
        validateRawObject(opaque.get("parameters"), fieldValidator);
    }

    /** Validates driver-specific JSON: the parameters of a configuration, or the data of a device status. */
    static void validateRawObject(Field raw, FieldValidator fieldValidator) {
        if (raw.isAbsent()) {
            fieldValidator.required(raw);
        } else if (!raw.value().isObject()) {
            fieldValidator.errors().invalid(raw.path(), "<value omitted>", "must be a valid JSON object");
        } else if (Json.text(raw.value()).length() > MAX_PARAMETERS_LENGTH) {
            fieldValidator.errors().tooLong(raw.path(), MAX_PARAMETERS_LENGTH);
        }
    }

    static void validateDriver(Field driver, FieldValidator fieldValidator) {
        if (fieldValidator.requireNonEmpty(driver)) {
            fieldValidator.validateMaxLength(driver, Names.LABEL_MAX);
            Names.dns1123Subdomain(driver.text().toLowerCase(Locale.ROOT))
                    .forEach(problem -> fieldValidator.invalid(driver, problem));
        }
    }

    static void validateTaintEffect(Field effect, boolean required, FieldValidator fieldValidator) {
        if (effect.isZeroValue()) {
            if (required) {
                fieldValidator.required(effect);
            }
        } else {
            fieldValidator.validateOneOf(effect, "NoExecute", "NoSchedule", "None");
        }
    }

    /** Formats node selector terms for error messages. */
    static JsonNode formatNodeSelectorTerms(Field terms) {
        return GoStructFormat.formatAll("NodeSelectorTerm", terms.value());
    }

    /** Validates a fully qualified name: a domain and an identifier. */
    static void validateFullyQualifiedName(Field name, FieldValidator fieldValidator) {
        validateQualifiedName(name.text(), name.path(), fieldValidator);
        if (name.text().indexOf('/') < 0) {
            fieldValidator.reportInvalidString(
                    name, "a fully qualified name must be a domain and a name separated by a slash");
        }
    }

    /** Validates an identifier with an optional domain. Like Kubernetes, it accepts names with more than one slash. */
    static void validateQualifiedName(String name, FieldPath path, FieldValidator fieldValidator) {
        String[] parts = name.split("/", -1);
        if (parts.length == 1) {
            validateIdentifier(parts[0], path, fieldValidator);
        } else if (parts.length == 2) {
            if (parts[0].isEmpty()) {
                fieldValidator.errors().invalid(path, "", "the domain must not be empty");
            } else {
                validateDriver(Field.of(StringNode.valueOf(parts[0]), path), fieldValidator);
            }
            if (parts[1].isEmpty()) {
                fieldValidator.errors().invalid(path, "", "the name must not be empty");
            } else {
                validateIdentifier(parts[1], path, fieldValidator);
            }
        }
    }

    private static void validateIdentifier(String identifier, FieldPath path, FieldValidator fieldValidator) {
        if (identifier.length() > 32) {
            fieldValidator.errors().tooLong(path, 32);
        }
        Names.cIdentifier(identifier).forEach(problem -> fieldValidator.errors().invalid(path, identifier, problem));
    }

    static void validatePoolName(Field name, FieldValidator fieldValidator) {
        if (fieldValidator.requireNonEmpty(name)) {
            fieldValidator.validateMaxLength(name, Names.SUBDOMAIN_MAX);
            for (String part : name.text().split("/", -1)) {
                Names.dns1123Subdomain(part)
                        .forEach(problem -> fieldValidator.errors().invalid(name.path(), part, problem));
            }
        }
    }

    /** Validates the binding conditions of a device or of an allocation result. */
    static void validateBindingConditions(Field device, FieldValidator fieldValidator) {
        Field binding = device.get("bindingConditions");
        Field failing = device.get("bindingFailureConditions");
        validateConditionTypes(binding, fieldValidator);
        validateConditionTypes(failing, fieldValidator);
        fieldValidator.validateNoDuplicates(binding.items());
        Set<String> seen = new HashSet<>();
        for (Field condition : failing.items()) {
            if (!seen.add(condition.text())) {
                fieldValidator.errors().duplicate(condition.path(), condition.text());
            }
            if (binding.strings().contains(condition.text())) {
                fieldValidator.reportInvalidString(
                        condition, "bindingFailureConditions must not overlap with bindingConditions");
            }
        }
        if (binding.size() == 0 && failing.size() > 0) {
            fieldValidator.invalid(binding, "bindingConditions are required to use bindingFailureConditions");
        }
        if (failing.size() == 0 && binding.size() > 0) {
            fieldValidator.invalid(failing, "bindingFailureConditions are required to use bindingConditions");
        }
    }

    private static void validateConditionTypes(Field conditions, FieldValidator fieldValidator) {
        if (conditions.size() > MAX_BINDING_CONDITIONS) {
            fieldValidator.errors().tooMany(conditions.path(), conditions.size(), MAX_BINDING_CONDITIONS);
        } else {
            conditions.items().forEach(fieldValidator::validateQualifiedName);
        }
    }
}
