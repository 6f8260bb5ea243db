package io.davit.builtin.devices;

import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.model.name.Labels;
import io.davit.model.name.Names;
import java.util.HashSet;
import java.util.Set;

/**
 * Validates the spec of a ResourceClaim.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/scheduling-eviction/dynamic-resource-allocation/">Dynamic Resource
 *     Allocation</a>
 */
final class ResourceClaimRules {

    private static final int MAX_LIST_SIZE = 32;
    private static final int MAX_SUBREQUESTS = 8;

    private final FieldValidator fieldValidator;
    private final Set<String> requestNames = new HashSet<>();

    ResourceClaimRules(Field spec, FieldValidator fieldValidator) {
        this.fieldValidator = fieldValidator;
        spec.get("devices", "requests").items().forEach(this::collectRequestNames);
    }

    static void validateSpec(Field spec, FieldValidator fieldValidator) {
        new ResourceClaimRules(spec, fieldValidator).validateDevices(spec.get("devices"));
    }

    private void validateDevices(Field devices) {
        Field requests = devices.get("requests");
        ResourceSliceRules.validateUniqueItems(requests, MAX_LIST_SIZE, "name", fieldValidator, this::validateRequest);
        validateConstraints(devices.get("constraints"));
        Field configurations = devices.get("config");
        validateMaxItems(configurations, MAX_LIST_SIZE);
        for (Field configuration : configurations.items()) {
            validateRequestNames(configuration.get("requests"));
            DeviceRules.validateConfiguration(configuration, fieldValidator);
        }
    }

    private void collectRequestNames(Field request) {
        String name = request.get("name").text();
        requestNames.add(name);
        request.get("firstAvailable")
                .items()
                .forEach(part -> requestNames.add(name + "/" + part.get("name").text()));
    }

    private void validateRequest(Field request) {
        fieldValidator.validateString(request.get("name"), Names::dns1123Label);
        Field exactly = request.get("exactly");
        Field alternatives = request.get("firstAvailable");
        boolean hasSubrequests = alternatives.size() > 0;
        if (exactly.isPresent() == hasSubrequests) {
            String detail = "exactly one of `exactly` or `firstAvailable` is required";
            if (hasSubrequests) {
                fieldValidator.errors().invalid(request.path(), null, detail + ", but multiple fields are set");
            } else {
                fieldValidator.required(request, detail);
            }
            return;
        }
        if (exactly.isPresent()) {
            validateRequestFields(exactly);
            return;
        }
        ResourceSliceRules.validateUniqueItems(alternatives, MAX_SUBREQUESTS, "name", fieldValidator, alternative -> {
            fieldValidator.validateString(alternative.get("name"), Names::dns1123Label);
            validateRequestFields(alternative);
        });
    }

    private void validateRequestFields(Field request) {
        fieldValidator.validateRequiredString(request.get("deviceClassName"), Names::dns1123Subdomain);
        DeviceRules.validateSelectors(request.get("selectors"), fieldValidator);
        Field count = request.get("count");
        switch (request.get("allocationMode").text()) {
            case "All" -> {
                if (count.longValue() != 0) {
                    fieldValidator.invalid(count, "must not be specified when allocationMode is 'All'");
                }
            }
            case "ExactCount" -> {
                if (count.longValue() <= 0) {
                    fieldValidator.invalid(count, "must be greater than zero");
                }
            }
            default -> fieldValidator.validateOneOf(request.get("allocationMode"), "All", "ExactCount");
        }
        for (Field toleration : request.get("tolerations").items()) {
            validateToleration(toleration);
        }
    }

    private void validateToleration(Field toleration) {
        Field key = toleration.get("key");
        Field operator = toleration.get("operator");
        if (!key.isZeroValue()) {
            fieldValidator.validateQualifiedName(key);
        }
        if (fieldValidator.requireNonEmpty(operator) && fieldValidator.validateOneOf(operator, "Equal", "Exists")) {
            if (operator.textEquals("Exists") && !toleration.get("value").isZeroValue()) {
                fieldValidator.reportInvalidString(toleration.get("value"), "must be empty for operator `Exists`");
            } else if (operator.textEquals("Equal")) {
                fieldValidator.validateString(toleration.get("value"), Labels::value);
            }
        }
        DeviceRules.validateTaintEffect(toleration.get("effect"), false, fieldValidator);
    }

    private void validateConstraints(Field constraints) {
        validateMaxItems(constraints, MAX_LIST_SIZE);
        for (Field constraint : constraints.items()) {
            validateRequestNames(constraint.get("requests"));
            Field match = constraint.get("matchAttribute");
            Field distinct = constraint.get("distinctAttribute");
            if (match.isPresent()) {
                DeviceRules.validateFullyQualifiedName(match, fieldValidator);
            } else if (distinct.isPresent()) {
                DeviceRules.validateFullyQualifiedName(distinct, fieldValidator);
            } else {
                fieldValidator.required(
                        constraint,
                        "exactly one of \"matchAttribute\" or \"distinctAttribute\" is required, but multiple fields are"
                                + " set");
            }
        }
    }

    void validateRequestNames(Field requests) {
        ResourceSliceRules.validateUniqueItems(requests, MAX_LIST_SIZE, "", fieldValidator, this::validateRequestName);
    }

    void validateRequestName(Field request) {
        String[] parts = request.text().split("/", -1);
        if (parts.length <= 2) {
            for (String part : parts) {
                Names.dns1123Label(part)
                        .forEach(problem -> fieldValidator.errors().invalid(request.path(), part, problem));
            }
        }
        if (parts.length > 2 || !requestNames.contains(request.text())) {
            fieldValidator.reportInvalidString(
                    request,
                    "must be the name of a request in the claim or the name of a request and a subrequest separated by"
                            + " '/'");
        }
    }

    private void validateMaxItems(Field list, int max) {
        if (list.size() > max) {
            fieldValidator.errors().tooMany(list.path(), list.size(), max);
        }
    }
}
