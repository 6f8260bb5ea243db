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

    private static final int MOST = 32;
    private static final int MOST_ALTERNATIVES = 8;

    private final FieldValidator fieldValidator;
    private final Set<String> names = new HashSet<>();

    ResourceClaimRules(Field spec, FieldValidator fieldValidator) {
        this.fieldValidator = fieldValidator;
        spec.get("devices", "requests").items().forEach(this::gather);
    }

    static void check(Field spec, FieldValidator fieldValidator) {
        new ResourceClaimRules(spec, fieldValidator).devices(spec.get("devices"));
    }

    private void devices(Field devices) {
        Field requests = devices.get("requests");
        ResourceSliceRules.set(requests, MOST, "name", fieldValidator, this::request);
        constraints(devices.get("constraints"));
        Field configurations = devices.get("config");
        atMost(configurations, MOST);
        for (Field configuration : configurations.items()) {
            requestNames(configuration.get("requests"));
            DeviceRules.configuration(configuration, fieldValidator);
        }
    }

    private void gather(Field request) {
        String name = request.get("name").text();
        names.add(name);
        request.get("firstAvailable")
                .items()
                .forEach(part -> names.add(name + "/" + part.get("name").text()));
    }

    private void request(Field request) {
        fieldValidator.text(request.get("name"), Names::dns1123Label);
        Field exactly = request.get("exactly");
        Field alternatives = request.get("firstAvailable");
        boolean several = alternatives.size() > 0;
        if (exactly.isPresent() == several) {
            String detail = "exactly one of `exactly` or `firstAvailable` is required";
            if (several) {
                fieldValidator.errors().invalid(request.path(), null, detail + ", but multiple fields are set");
            } else {
                fieldValidator.required(request, detail);
            }
            return;
        }
        if (exactly.isPresent()) {
            content(exactly);
            return;
        }
        ResourceSliceRules.set(alternatives, MOST_ALTERNATIVES, "name", fieldValidator, alternative -> {
            fieldValidator.text(alternative.get("name"), Names::dns1123Label);
            content(alternative);
        });
    }

    private void content(Field request) {
        fieldValidator.neededText(request.get("deviceClassName"), Names::dns1123Subdomain);
        DeviceRules.selectors(request.get("selectors"), fieldValidator);
        Field count = request.get("count");
        switch (request.get("allocationMode").text()) {
            case "All" -> {
                if (count.number() != 0) {
                    fieldValidator.invalid(count, "must not be specified when allocationMode is 'All'");
                }
            }
            case "ExactCount" -> {
                if (count.number() <= 0) {
                    fieldValidator.invalid(count, "must be greater than zero");
                }
            }
            default -> fieldValidator.oneOf(request.get("allocationMode"), "All", "ExactCount");
        }
        for (Field toleration : request.get("tolerations").items()) {
            toleration(toleration);
        }
    }

    private void toleration(Field toleration) {
        Field key = toleration.get("key");
        Field operator = toleration.get("operator");
        if (!key.isZero()) {
            fieldValidator.qualifiedName(key);
        }
        if (fieldValidator.requireNonEmpty(operator) && fieldValidator.oneOf(operator, "Equal", "Exists")) {
            if (operator.is("Exists") && !toleration.get("value").isZero()) {
                fieldValidator.invalidText(toleration.get("value"), "must be empty for operator `Exists`");
            } else if (operator.is("Equal")) {
                fieldValidator.text(toleration.get("value"), Labels::value);
            }
        }
        DeviceRules.effect(toleration.get("effect"), false, fieldValidator);
    }

    private void constraints(Field constraints) {
        atMost(constraints, MOST);
        for (Field constraint : constraints.items()) {
            requestNames(constraint.get("requests"));
            Field match = constraint.get("matchAttribute");
            Field distinct = constraint.get("distinctAttribute");
            if (match.isPresent()) {
                DeviceRules.fullName(match, fieldValidator);
            } else if (distinct.isPresent()) {
                DeviceRules.fullName(distinct, fieldValidator);
            } else {
                fieldValidator.required(
                        constraint,
                        "exactly one of \"matchAttribute\" or \"distinctAttribute\" is required, but multiple fields are"
                                + " set");
            }
        }
    }

    void requestNames(Field requests) {
        ResourceSliceRules.set(requests, MOST, "", fieldValidator, this::requestName);
    }

    void requestName(Field request) {
        String[] parts = request.text().split("/", -1);
        if (parts.length <= 2) {
            for (String part : parts) {
                Names.dns1123Label(part)
                        .forEach(wrong -> fieldValidator.errors().invalid(request.path(), part, wrong));
            }
        }
        if (parts.length > 2 || !names.contains(request.text())) {
            fieldValidator.invalidText(
                    request,
                    "must be the name of a request in the claim or the name of a request and a subrequest separated by"
                            + " '/'");
        }
    }

    private void atMost(Field list, int most) {
        if (list.size() > most) {
            fieldValidator.errors().tooMany(list.path(), list.size(), most);
        }
    }
}
