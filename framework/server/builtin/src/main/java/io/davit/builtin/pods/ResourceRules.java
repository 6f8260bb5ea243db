package io.davit.builtin.pods;

import io.davit.builtin.limits.ResourceNames;
import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.model.error.FieldPath;
import io.davit.model.name.Names;
import io.davit.model.quantity.Quantity;
import java.math.BigDecimal;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Validates resource requests and limits: a request must not exceed its limit, and containers must fit within pod-level
 * resources.
 */
final class ResourceRules {

    private static final String HUGE_PAGES_PREFIX = "hugepages-";

    private ResourceRules() {}

    /** Validates the resources of a container. */
    static void validateContainerResources(Field resources, Set<String> claims, FieldValidator fieldValidator) {
        validateResourceRequirements(resources, claims, false, fieldValidator);
    }

    /** Validates pod-level resources. */
    static void validatePodResources(Field spec, Set<String> claims, FieldValidator fieldValidator) {
        Field resources = spec.get("resources");
        if (resources.isAbsent()) {
            return;
        }
        if (spec.get("os").get("name").textEquals("windows")) {
            fieldValidator.forbidden(resources, "may not be set for a windows pod");
            return;
        }
        if (resources.get("claims").isPresent()) {
            fieldValidator.forbidden(resources.get("claims"), "claims may not be set for Resources at pod-level");
        }
        validateResourceRequirements(resources, claims, true, fieldValidator);
        PodResources.aggregate(spec, "requests")
                .forEach(
                        (name, sum) -> validateAtLeastContainerTotal(resources, "requests", name, sum, fieldValidator));
        PodResources.aggregate(spec, "limits").forEach((name, sum) -> {
            if (ResourceNames.isHugePages(name)) {
                validateAtLeastContainerTotal(resources, "limits", name, sum, fieldValidator);
            }
        });
        List<Field> containers = spec.get("containers").items();
        for (int i = 0; i < containers.size(); i++) {
            // Kubernetes reports these errors under the path of the pod's resources.
            FieldPath path = resources.path().child("containers").index(i);
            for (Field.Entry limit :
                    containers.get(i).get("resources").get("limits").entries()) {
                Field max = resources.get("limits").getMapValue(limit.key());
                if (max.isPresent() && limit.value().quantity().compareTo(max.quantity()) > 0) {
                    fieldValidator
                            .errors()
                            .invalid(
                                    path.key(limit.key()).child("limits"),
                                    limit.value().quantity().toString(),
                                    "must be less than or equal to pod limits of " + max.quantity());
                }
            }
        }
    }

    private static void validateAtLeastContainerTotal(
            Field resources, String listField, String name, Quantity sum, FieldValidator fieldValidator) {
        Field amountField = resources.get(listField).getMapValue(name);
        if (amountField.isPresent() && sum.compareTo(amountField.quantity()) > 0) {
            fieldValidator
                    .errors()
                    .invalid(
                            amountField.path(),
                            amountField.quantity().toString(),
                            "must be greater than or equal to aggregate container " + listField + " of " + sum);
        }
    }

    /** Validates the pod overhead with the same rules as limits. */
    static void validateOverhead(Field overhead, FieldValidator fieldValidator) {
        for (Field.Entry entry : overhead.entries()) {
            Field value = entry.value()
                    .withPath(overhead.get("limits").getMapValue(entry.key()).path());
            ResourceNames.validateContainerResourceName(value.path(), entry.key(), fieldValidator);
            ResourceNames.validateQuantity(entry.key(), value, fieldValidator);
        }
    }

    private static void validateResourceRequirements(
            Field resources, Set<String> claims, boolean podLevel, FieldValidator fieldValidator) {
        Field limits = resources.get("limits");
        Field requests = resources.get("requests");
        boolean hugePages = false;
        boolean cpuOrMemory = false;
        for (Field.Entry limit : limits.entries()) {
            validateResourceName(limit.value(), limit.key(), podLevel, fieldValidator);
            ResourceNames.validateQuantity(limit.key(), limit.value(), fieldValidator);
            validateHugePages(limit.value(), limit.key(), fieldValidator);
            hugePages |= ResourceNames.isHugePages(limit.key());
            cpuOrMemory |= isCpuOrMemory(limit.key());
        }
        for (Field.Entry request : requests.entries()) {
            validateResourceName(request.value(), request.key(), podLevel, fieldValidator);
            ResourceNames.validateQuantity(request.key(), request.value(), fieldValidator);
            validateRequestAgainstLimit(request, requests, limits, fieldValidator);
            validateHugePages(request.value(), request.key(), fieldValidator);
            hugePages |= ResourceNames.isHugePages(request.key());
            cpuOrMemory |= isCpuOrMemory(request.key());
        }
        if (hugePages && !cpuOrMemory) {
            fieldValidator.forbidden(resources, "HugePages require cpu or memory");
        }
        validateResourceClaims(resources.get("claims"), claims, fieldValidator);
    }

    private static void validateRequestAgainstLimit(
            Field.Entry request, Field requests, Field limits, FieldValidator fieldValidator) {
        Quantity requested = request.value().quantity();
        Field limit = limits.getMapValue(request.key());
        boolean overcommit = ResourceNames.isOvercommitAllowed(request.key());
        if (limit.isAbsent()) {
            if (!overcommit) {
                fieldValidator.required(limits, "Limit must be set for non overcommitable resources");
            }
            return;
        }
        Quantity max = limit.quantity();
        if (!overcommit && requested.compareTo(max) != 0) {
            fieldValidator
                    .errors()
                    .invalid(
                            requests.path(),
                            requested.toString(),
                            "must be equal to " + request.key() + " limit of " + max);
        } else if (requested.compareTo(max) > 0) {
            fieldValidator
                    .errors()
                    .invalid(
                            requests.path(),
                            requested.toString(),
                            "must be less than or equal to " + request.key() + " limit of " + max);
        }
    }

    private static void validateResourceName(
            Field field, String name, boolean podLevel, FieldValidator fieldValidator) {
        if (!podLevel) {
            ResourceNames.validateContainerResourceName(field.path(), name, fieldValidator);
        } else if (ResourceNames.validateResourceName(field.path(), name, fieldValidator)
                && !isCpuOrMemory(name)
                && !ResourceNames.isHugePages(name)) {
            fieldValidator.errors().notSupported(field.path(), name, List.of("cpu", "hugepages-", "memory"));
        }
    }

    private static void validateHugePages(Field field, String name, FieldValidator fieldValidator) {
        if (!ResourceNames.isHugePages(name)) {
            return;
        }
        Quantity requested = field.quantity();
        Quantity page = parseHugePageSize(name);
        boolean divides =
                page.signum() > 0 && requested.amount().remainder(page.amount()).compareTo(BigDecimal.ZERO) == 0;
        if (!divides) {
            fieldValidator
                    .errors()
                    .invalid(
                            field.path(),
                            requested.toString(),
                            requested + " is not positive integer multiple of " + name);
        }
    }

    private static Quantity parseHugePageSize(String name) {
        try {
            return Quantity.parse(name.substring(HUGE_PAGES_PREFIX.length()));
        } catch (IllegalArgumentException noSize) {
            return Quantity.ZERO;
        }
    }

    private static void validateResourceClaims(Field used, Set<String> claims, FieldValidator fieldValidator) {
        Set<String> seen = new HashSet<>();
        for (Field claim : used.items()) {
            String name = claim.get("name").text();
            String request = claim.get("request").text();
            if (name.isEmpty()) {
                fieldValidator.required(claim);
                continue;
            }
            if (seen.contains(name)) {
                fieldValidator.errors().duplicate(claim.path(), name);
            } else {
                String key = request.isEmpty() ? name : name + "/" + request;
                if (!request.isEmpty()) {
                    fieldValidator.validateString(claim.get("request"), Names::dns1123Label);
                }
                if (seen.contains(key)) {
                    fieldValidator.errors().duplicate(claim.path(), key);
                } else if (request.isEmpty() && seen.stream().anyMatch(each -> each.startsWith(name + "/"))) {
                    fieldValidator.errors().duplicate(claim.path(), name);
                }
                seen.add(key);
            }
            if (!claims.contains(name)) {
                String available =
                        claims.isEmpty() ? " which is empty" : ": " + String.join(", ", new TreeSet<>(claims));
                fieldValidator
                        .errors()
                        .notFound(
                                claim.path(), name, "must be one of the names in pod.spec.resourceClaims" + available);
            }
        }
    }

    private static boolean isCpuOrMemory(String name) {
        return name.equals("cpu") || name.equals("memory");
    }
}
