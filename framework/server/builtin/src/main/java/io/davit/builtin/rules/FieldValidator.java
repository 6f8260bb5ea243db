package io.davit.builtin.rules;

import io.davit.model.error.FieldErrors;
import io.davit.model.error.FieldPath;
import io.davit.model.name.Labels;
import io.davit.model.name.Names;
import io.davit.model.quantity.Quantity;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/** Validation checks shared by many kinds. Errors have Kubernetes' messages, and are collected in call order. */
public final class FieldValidator {

    private final FieldErrors errors;

    private FieldValidator(FieldErrors errors) {
        this.errors = errors;
    }

    public static FieldValidator reportingTo(FieldErrors errors) {
        return new FieldValidator(errors);
    }

    public FieldErrors errors() {
        return errors;
    }

    public void required(Field field) {
        errors.required(field.path(), "");
    }

    public void required(Field field, String detail) {
        errors.required(field.path(), detail);
    }

    public void forbidden(Field field, String detail) {
        errors.forbidden(field.path(), detail);
    }

    public void invalid(Field field, String detail) {
        errors.invalid(field.path(), field.valueForError(), detail);
    }

    /** Like {@link #invalid}, but shows an absent value as an empty string. */
    public void reportInvalidString(Field field, String detail) {
        errors.invalid(field.path(), field.text(), detail);
    }

    /** Reports a Required error if the string is empty, and returns whether it is set. */
    public boolean requireNonEmpty(Field field) {
        if (field.text().isEmpty()) {
            required(field);
            return false;
        }
        return true;
    }

    /** Reports each error that {@code rule} finds in the string, and returns whether it is valid. */
    public boolean validateString(Field field, Function<String, List<String>> rule) {
        List<String> problems = rule.apply(field.text());
        problems.forEach(each -> reportInvalidString(field, each));
        return problems.isEmpty();
    }

    /** Requires the string to be set and to satisfy {@code rule}. */
    public boolean validateRequiredString(Field field, Function<String, List<String>> rule) {
        return requireNonEmpty(field) && validateString(field, rule);
    }

    /** Requires one of the supported values, which the error lists in the given order. */
    public boolean validateOneOf(Field field, String... supported) {
        boolean isSupported = List.of(supported).contains(field.text());
        if (!isSupported) {
            errors.notSupported(field.path(), field.text(), List.of(supported));
        }
        return isSupported;
    }

    public void validateNonNegative(Field number) {
        validateNonNegative(number.path(), number.longValue());
    }

    public void validateNonNegative(FieldPath path, long number) {
        if (number < 0) {
            errors.invalid(path, number, "must be greater than or equal to 0");
        }
    }

    public void validateNonNegativeQuantity(Field quantity) {
        if (quantity.quantity().signum() < 0) {
            errors.invalid(quantity.path(), quantity.quantity().toString(), "must be greater than or equal to 0");
        }
    }

    public void validatePositiveQuantity(Field field) {
        Quantity quantity = field.quantity();
        if (quantity.signum() <= 0) {
            errors.invalid(field.path(), quantity.toString(), "must be greater than zero");
        }
    }

    /** Validates a port number. */
    public void validatePort(Field field) {
        Names.portNumber(field.longValue())
                .forEach(problem -> errors.invalid(field.path(), field.longValue(), problem));
    }

    /** Validates a port number or name. */
    public void validatePortNumberOrName(Field field) {
        if (field.value().isString()) {
            validateString(field, Names::portName);
        } else {
            validatePort(field);
        }
    }

    public boolean validateImmutable(Field updated, Field before) {
        boolean same = updated.semanticallyEquals(before);
        if (!same) {
            errors.invalid(updated.path(), updated.valueForError(), "field is immutable");
        }
        return same;
    }

    /** Like {@link #validateImmutable}, but shows an absent value as an empty string. */
    public boolean validateImmutableString(Field updated, Field before) {
        boolean same = updated.text().equals(before.text());
        if (!same) {
            errors.invalid(updated.path(), updated.text(), "field is immutable");
        }
        return same;
    }

    /** Validates the keys and values of a label map. All errors are reported at the map's path. */
    public void validateLabels(Field labels) {
        for (Field.Entry label : labels.entries()) {
            Labels.key(label.key()).forEach(problem -> errors.invalid(labels.path(), label.key(), problem));
            String value = label.value().text();
            Labels.value(value).forEach(problem -> errors.invalid(labels.path(), value, problem));
        }
    }

    /** Validates a label selector's {@code matchLabels} and {@code matchExpressions}. */
    public void validateLabelSelector(Field selector) {
        validateLabels(selector.get("matchLabels"));
        for (Field expression : selector.get("matchExpressions").items()) {
            validateSelectorRequirement(expression);
        }
    }

    private void validateSelectorRequirement(Field expression) {
        Field values = expression.get("values");
        Field operator = expression.get("operator");
        switch (operator.text()) {
            case "In", "NotIn" -> {
                if (values.size() == 0) {
                    required(values, "must be specified when `operator` is 'In' or 'NotIn'");
                }
            }
            case "Exists", "DoesNotExist" -> {
                if (values.size() > 0) {
                    forbidden(values, "may not be specified when `operator` is 'Exists' or 'DoesNotExist'");
                }
            }
            default -> reportInvalidString(operator, "not a valid selector operator");
        }
        validateString(expression.get("key"), Labels::key);
        for (Field value : values.items()) {
            validateString(value, Labels::value);
        }
    }

    /** Validates a qualified name such as {@code example.com/name}. */
    public void validateQualifiedName(Field field) {
        validateString(field, Labels::key);
    }

    /** Reports duplicate strings. */
    public void validateNoDuplicates(List<Field> items) {
        Set<String> seen = new HashSet<>();
        for (Field item : items) {
            if (!seen.add(item.text())) {
                errors.duplicate(item.path(), item.text());
            }
        }
    }

    /** Validates a list of {@code metav1.Condition}s. */
    public void validateConditions(Field conditions) {
        Set<String> types = new HashSet<>();
        for (Field condition : conditions.items()) {
            Field type = condition.get("type");
            if (!types.add(type.text())) {
                errors.duplicate(type.path(), type.text());
            }
            validateCondition(condition);
        }
    }

    private void validateCondition(Field condition) {
        validateQualifiedName(condition.get("type"));
        String status = condition.get("status").text();
        if (!List.of("False", "True", "Unknown").contains(status)) {
            errors.notSupported(condition.get("status").path(), status, List.of("False", "True", "Unknown"));
        }
        validateNonNegative(condition.get("observedGeneration"));
        if (condition.get("lastTransitionTime").text().isEmpty()) {
            required(condition.get("lastTransitionTime"));
        }
        Field reason = condition.get("reason");
        if (requireNonEmpty(reason)) {
            validateString(reason, FieldValidator::validateConditionReason);
            validateMaxLength(reason, 1024);
        }
        validateMaxLength(condition.get("message"), 32 * 1024);
    }

    public void validateMaxLength(Field field, int max) {
        if (field.text().length() > max) {
            errors.tooLong(field.path(), max);
        }
    }

    private static List<String> validateConditionReason(String reason) {
        String pattern = "[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?";
        return reason.matches(pattern)
                ? List.of()
                : List.of("a condition reason must start with alphabetic character, optionally followed by a string of"
                        + " alphanumeric characters or '_,:', and must end with an alphanumeric character or '_' (e.g."
                        + " 'my_name',  or 'MY_NAME',  or 'MyName',  or 'ReasonA,ReasonB',  or 'ReasonA:ReasonB', regex used"
                        + " for validation is '" + pattern + "')");
    }
}
