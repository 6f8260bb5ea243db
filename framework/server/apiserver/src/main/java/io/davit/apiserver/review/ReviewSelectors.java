package io.davit.apiserver.review;

import io.davit.model.error.ApiException;
import io.davit.model.error.FieldErrors;
import io.davit.model.error.FieldPath;
import io.davit.model.name.Labels;
import io.davit.model.selector.FieldSelector;
import io.davit.model.selector.LabelSelector;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;

/**
 * Validates the selectors of an access review, and determines which of them can be evaluated.
 *
 * @see <a href="https://kubernetes.io/docs/reference/access-authn-authz/webhook/">Authorization with selectors</a>
 */
final class ReviewSelectors {

    private static final FieldPath RESOURCE_ATTRIBUTES_PATH = FieldPath.of("spec.resourceAttributes");

    private ReviewSelectors() {}

    /** Validates the selectors in {@code resourceAttributes}. */
    static void validate(JsonNode resource, FieldErrors errors) {
        validateSelector(
                resource.path("fieldSelector"), RESOURCE_ATTRIBUTES_PATH.child("fieldSelector"), false, errors);
        validateSelector(resource.path("labelSelector"), RESOURCE_ATTRIBUTES_PATH.child("labelSelector"), true, errors);
    }

    private static void validateSelector(
            JsonNode selector, FieldPath path, boolean isLabelSelector, FieldErrors errors) {
        if (!selector.isObject()) {
            return;
        }
        String raw = selector.path("rawSelector").asString("");
        JsonNode requirements = selector.path("requirements");
        if (!raw.isEmpty() && !requirements.isEmpty()) {
            errors.invalid(path.child("rawSelector"), raw, "may not specified at the same time as requirements");
        }
        if (raw.isEmpty() && requirements.isEmpty()) {
            errors.required(
                    path.child("requirements"),
                    "when " + path + " is specified, requirements or rawSelector is required");
        }
        for (int i = 0; i < requirements.size(); i++) {
            validateRequirement(requirements.path(i), path.child("requirements").index(i), isLabelSelector, errors);
        }
    }

    private static void validateRequirement(
            JsonNode requirement, FieldPath path, boolean isLabelSelector, FieldErrors errors) {
        String key = requirement.path("key").asString("");
        if (!isLabelSelector && key.isEmpty()) {
            errors.required(path.child("key"), "must be specified");
        }
        JsonNode values = requirement.path("values");
        switch (requirement.path("operator").asString("")) {
            case "In", "NotIn" -> {
                if (values.isEmpty()) {
                    errors.required(path.child("values"), "must be specified when `operator` is 'In' or 'NotIn'");
                }
            }
            case "Exists", "DoesNotExist" -> {
                if (!values.isEmpty()) {
                    errors.forbidden(
                            path.child("values"), "may not be specified when `operator` is 'Exists' or 'DoesNotExist'");
                }
            }
            default -> {
                // Newer clients may use operators that this server does not know.
            }
        }
        if (isLabelSelector) {
            Labels.key(key).forEach(invalid -> errors.invalid(path.child("key"), key, invalid));
            for (int i = 0; i < values.size(); i++) {
                String value = values.path(i).asString("");
                FieldPath at = path.child("values").index(i);
                Labels.value(value).forEach(invalid -> errors.invalid(at, value, invalid));
            }
        }
    }

    /** Returns the {@code evaluationError} for selectors that were ignored; empty if none were. */
    static String evaluationError(JsonNode resource) {
        List<String> messages = new ArrayList<>();
        addIfInvalid("fieldSelector", resource.path("fieldSelector"), false, messages);
        addIfInvalid("labelSelector", resource.path("labelSelector"), true, messages);
        return String.join("; ", messages);
    }

    private static void addIfInvalid(String name, JsonNode selector, boolean isLabelSelector, List<String> messages) {
        String raw = selector.path("rawSelector").asString("");
        JsonNode requirements = selector.path("requirements");
        long supportedCount = requirements
                .valueStream()
                .filter(each -> isLabelSelector ? isLabelRequirement(each) : isFieldRequirement(each))
                .count();
        boolean invalid = requirements.isEmpty()
                ? !raw.isEmpty() && !isParsable(raw, isLabelSelector)
                : supportedCount < requirements.size();
        if (invalid) {
            messages.add("spec.resourceAttributes." + name + (supportedCount > 0 ? " partially" : "")
                    + " ignored due to parse error");
        }
    }

    private static boolean isParsable(String raw, boolean isLabelSelector) {
        try {
            if (isLabelSelector) {
                LabelSelector.parse(raw);
            } else {
                FieldSelector.parse(raw);
            }
            return true;
        } catch (ApiException | IllegalArgumentException ignored) {
            return false;
        }
    }

    private static boolean isLabelRequirement(JsonNode requirement) {
        return List.of("In", "NotIn", "Exists", "DoesNotExist")
                .contains(requirement.path("operator").asString(""));
    }

    /** Field selectors only support equality or inequality with a single value. */
    private static boolean isFieldRequirement(JsonNode requirement) {
        return List.of("In", "NotIn").contains(requirement.path("operator").asString(""))
                && requirement.path("values").size() == 1;
    }
}
