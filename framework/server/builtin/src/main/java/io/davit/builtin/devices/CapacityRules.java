package io.davit.builtin.devices;

import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.model.quantity.Quantity;
import java.util.List;

/** Validates the {@code requestPolicy} of a device capacity, which limits how much one ResourceClaim may consume. */
final class CapacityRules {

    private static final int MAX_VALID_VALUES = 10;

    private final Quantity capacity;
    private final Field requestPolicy;
    private final FieldValidator fieldValidator;

    CapacityRules(Quantity capacity, Field requestPolicy, FieldValidator fieldValidator) {
        this.capacity = capacity;
        this.requestPolicy = requestPolicy;
        this.fieldValidator = fieldValidator;
    }

    void validate() {
        Field values = requestPolicy.get("validValues");
        Field range = requestPolicy.get("validRange");
        Field defaultValue = requestPolicy.get("default");
        if (values.size() > 0 && range.isPresent()) {
            fieldValidator.forbidden(
                    requestPolicy,
                    "exactly one policy can be specified, cannot specify \"validValues\" and \"validRange\" at the same"
                            + " time");
        } else if (values.size() > 0) {
            if (defaultValue.isAbsent()) {
                fieldValidator.required(defaultValue, "required when validValues is defined");
            } else {
                validateValues(values, defaultValue.quantity());
            }
        } else if (range.isPresent()) {
            if (defaultValue.isAbsent()) {
                fieldValidator.required(defaultValue, "required when validRange is defined");
            } else {
                validateRange(range, defaultValue.quantity());
            }
        }
    }

    private void validateValues(Field values, Quantity defaultValue) {
        List<Field> all = values.items();
        for (int i = 1; i < all.size(); i++) {
            if (all.get(i - 1).quantity().compareTo(all.get(i).quantity()) > 0) {
                reportInvalid(all.get(i), all.get(i).quantity(), "values must be sorted in ascending order");
            }
        }
        ResourceSliceRules.validateUniqueItems(values, MAX_VALID_VALUES, "", fieldValidator, value -> {
            if (value.quantity().compareTo(capacity) > 0) {
                reportInvalid(value, value.quantity(), "option is larger than capacity value: " + capacity);
            }
        });
        boolean defaultIsValid = all.size() <= MAX_VALID_VALUES
                && all.stream().anyMatch(value -> value.quantity().compareTo(defaultValue) == 0);
        if (!defaultIsValid) {
            reportInvalid(values, defaultValue, "default value is not valid according to the requestPolicy");
        }
    }

    private void validateRange(Field range, Quantity defaultValue) {
        Field min = range.get("min");
        Field max = range.get("max");
        if (min.isAbsent()) {
            fieldValidator.required(min, "required when validRange is defined");
            return;
        }
        Quantity minimum = min.quantity();
        if (minimum.compareTo(capacity) > 0) {
            reportInvalid(min, minimum, "min is larger than capacity value: " + capacity);
        }
        if (defaultValue.compareTo(minimum) < 0) {
            reportInvalid(min, defaultValue, "default is less than min: " + minimum);
        }
        if (max.isPresent()) {
            Quantity limit = max.quantity();
            if (minimum.compareTo(limit) > 0) {
                reportInvalid(max, minimum, "min is larger than max: " + limit);
            }
            if (limit.compareTo(capacity) > 0) {
                reportInvalid(max, limit, "max is larger than capacity value: " + capacity);
            }
            if (defaultValue.compareTo(limit) > 0) {
                reportInvalid(max, defaultValue, "default is more than max: " + limit);
            }
        }
        if (range.get("step").isPresent()) {
            validateStep(range, minimum, defaultValue);
        }
    }

    private void validateStep(Field range, Quantity min, Quantity defaultValue) {
        Field step = range.get("step");
        Quantity first = min.plus(step.quantity());
        if (first.compareTo(capacity) > 0) {
            reportInvalid(step, step.quantity(), "one step " + first + " is larger than capacity value: " + capacity);
        }
        validateMultipleOfStep(defaultValue, min, step);
        if (range.get("max").isPresent()) {
            validateMultipleOfStep(range.get("max").quantity(), min, step);
        }
    }

    private void validateMultipleOfStep(Quantity value, Quantity min, Field step) {
        long each = step.quantity().value();
        if (each != 0 && (value.value() - min.value()) % each != 0) {
            reportInvalid(
                    step,
                    value,
                    "value is not a multiple of a given step (" + step.quantity() + ") from (" + min + ")");
        }
    }

    private void reportInvalid(Field field, Quantity badValue, String detail) {
        fieldValidator.errors().invalid(field.path(), badValue.toString(), detail);
    }
}
