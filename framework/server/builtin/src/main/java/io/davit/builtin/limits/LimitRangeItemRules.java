package io.davit.builtin.limits;

import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.model.quantity.Quantity;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;

/** Validates one LimitRange item: its minimum, maximum, defaults and ratio must be consistent. */
final class LimitRangeItemRules {

    private final Field limit;
    private final FieldValidator fieldValidator;

    LimitRangeItemRules(Field limit, FieldValidator fieldValidator) {
        this.limit = limit;
        this.fieldValidator = fieldValidator;
    }

    void validate() {
        Set<String> names = new TreeSet<>();
        validateResourceNames("max", names);
        validateResourceNames("min", names);
        if (limit.get("type").textEquals("Pod")) {
            forbidForPodType("default");
            forbidForPodType("defaultRequest");
        } else {
            validateResourceNames("default", names);
            validateResourceNames("defaultRequest", names);
        }
        boolean isPvc = limit.get("type").textEquals("PersistentVolumeClaim");
        if (isPvc
                && quantityField("min", "storage").isAbsent()
                && quantityField("max", "storage").isAbsent()) {
            fieldValidator.required(
                    limit.get("limits"),
                    "either minimum or maximum storage value is required, but neither was provided");
        }
        validateResourceNames("maxLimitRequestRatio", names);
        names.forEach(this::validateRange);
    }

    private void validateResourceNames(String list, Set<String> resourceNames) {
        for (Field.Entry entry : limit.get(list).entries()) {
            if (limit.get("type").textEquals("Pod") || limit.get("type").textEquals("Container")) {
                ResourceNames.validateContainerResourceName(entry.value().path(), entry.key(), fieldValidator);
            } else {
                ResourceNames.validateResourceName(entry.value().path(), entry.key(), fieldValidator);
            }
            resourceNames.add(entry.key());
        }
    }

    private void forbidForPodType(String list) {
        if (limit.get(list).size() > 0) {
            fieldValidator.forbidden(limit.get(list), "may not be specified when `type` is 'Pod'");
        }
    }

    private Field quantityField(String list, String name) {
        boolean isPodDefault = limit.get("type").textEquals("Pod") && list.startsWith("default");
        return isPodDefault
                ? Field.of(null, limit.get(list).path())
                : limit.get(list).getMapValue(name);
    }

    private void validateRange(String name) {
        Field min = quantityField("min", name);
        Field max = quantityField("max", name);
        Field defaultLimit = quantityField("default", name);
        Field request = quantityField("defaultRequest", name);
        validateNotGreater(min, max, min, min, "min value %s is greater than max value %s");
        validateNotGreater(min, request, request, request, "min value %s is greater than default request value %s");
        validateNotGreater(request, max, request, request, "default request value %s is greater than max value %s");
        validateNotGreater(
                request,
                defaultLimit,
                request,
                request,
                "default request value %s is greater than default limit value %s");
        validateNotGreater(min, defaultLimit, defaultLimit, min, "min value %s is greater than default value %s");
        validateNotGreater(defaultLimit, max, defaultLimit, max, "default value %s is greater than max value %s");
        validateMaxLimitRequestRatio(quantityField("maxLimitRequestRatio", name), min, max);
        boolean differ = defaultLimit.isPresent()
                && request.isPresent()
                && defaultLimit.quantity().compareTo(request.quantity()) != 0;
        if (differ && !ResourceNames.isOvercommitAllowed(name)) {
            reportInvalid(
                    request,
                    request,
                    "default value " + defaultLimit.quantity() + " must equal to defaultRequest value "
                            + request.quantity() + " in " + name);
        }
    }

    private void validateNotGreater(Field lower, Field upper, Field field, Field badValue, String message) {
        if (lower.isPresent() && upper.isPresent() && lower.quantity().compareTo(upper.quantity()) > 0) {
            reportInvalid(field, badValue, message.formatted(lower.quantity(), upper.quantity()));
        }
    }

    private void validateMaxLimitRequestRatio(Field ratio, Field min, Field max) {
        if (ratio.isAbsent()) {
            return;
        }
        if (ratio.quantity().compareTo(Quantity.of(1)) < 0) {
            reportInvalid(ratio, ratio, "ratio " + ratio.quantity() + " is less than 1");
        }
        if (min.isPresent() && max.isPresent()) {
            double limit = max.quantity().amount().doubleValue()
                    / min.quantity().amount().doubleValue();
            if (ratio.quantity().amount().doubleValue() > limit) {
                String badValue = String.format(Locale.ROOT, "%f", limit);
                reportInvalid(ratio, ratio, "ratio " + ratio.quantity() + " is greater than max/min = " + badValue);
            }
        }
    }

    private void reportInvalid(Field field, Field badValue, String message) {
        fieldValidator.errors().invalid(field.path(), badValue.quantity().toString(), message);
    }
}
