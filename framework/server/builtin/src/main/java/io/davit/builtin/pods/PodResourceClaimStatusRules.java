package io.davit.builtin.pods;

import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.model.name.Names;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Validates the {@code resourceClaimStatuses} of a pod. */
final class PodResourceClaimStatusRules {

    private PodResourceClaimStatusRules() {}

    static void validateResourceClaimStatuses(Field statuses, Field claims, FieldValidator fieldValidator) {
        Set<String> seen = new HashSet<>();
        for (Field status : statuses.items()) {
            Field name = status.get("name");
            if (claims.items().stream().noneMatch(claim -> claim.get("name").textEquals(name.text()))) {
                fieldValidator.reportInvalidString(name, "must match the name of an entry in `spec.resourceClaims`");
            }
            if (!seen.add(name.text())) {
                fieldValidator.errors().duplicate(name.path(), name.text());
            }
            Field created = status.get("resourceClaimName");
            if (created.isPresent()) {
                fieldValidator.validateString(created.withPath(name.path()), Names::dns1123Subdomain);
            }
        }
    }

    /** Validates the status of the ResourceClaim that backs the containers' extended resources. */
    static void validateExtendedResourceClaim(Field status, Field spec, FieldValidator fieldValidator) {
        if (status.isAbsent()) {
            return;
        }
        Map<String, Field> containers = new HashMap<>();
        for (String list : List.of("initContainers", "containers")) {
            spec.get(list)
                    .items()
                    .forEach(each -> containers.put(each.get("name").text(), each));
        }
        Field mappings = status.get("requestMappings");
        if (mappings.size() == 0) {
            fieldValidator.required(mappings, "at least one request mapping is required");
        }
        Set<List<String>> seen = new HashSet<>();
        for (Field mapping : mappings.items()) {
            Field container = mapping.get("containerName");
            Field resource = mapping.get("resourceName");
            Field request = mapping.get("requestName");
            Field requester = containers.get(container.text());
            if (requester == null) {
                fieldValidator.reportInvalidString(
                        container,
                        "must match the name of an entry in spec.initContainers.name or spec.containers.name");
            } else if (requester
                    .get("resources")
                    .get("requests")
                    .getMapValue(resource.text())
                    .isAbsent()) {
                fieldValidator.reportInvalidString(
                        resource,
                        "must match the extended resource name of an entry in spec.initContainers.resources.requests or"
                                + " spec.containers.resources.requests");
            }
            fieldValidator.validateString(
                    request.withPath(status.get("requestName").path()), Names::dns1123Label);
            if (!seen.add(List.of(container.text(), resource.text(), request.text()))) {
                List.of(container, resource, request)
                        .forEach(each -> fieldValidator.errors().duplicate(each.path(), each.text()));
            }
        }
        fieldValidator.validateRequiredString(status.get("resourceClaimName"), Names::dns1123Subdomain);
    }
}
