package io.davit.builtin.pods;

import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Validates the container statuses that a kubelet reports. */
final class ContainerStatusRules {

    private static final String EPHEMERAL_STATUSES_FIELD = "ephemeralContainerStatuses";
    private static final long MAX_USER_OR_GROUP_ID = Integer.MAX_VALUE;

    private ContainerStatusRules() {}

    /** Rejects the restart of a terminated container whose restart policy forbids it. */
    static void validateStateTransitions(Field status, Field oldStatus, Field spec, FieldValidator fieldValidator) {
        boolean anyMayRestartAll = Stream.of("initContainers", "containers")
                .flatMap(list -> spec.get(list).items().stream())
                .flatMap(container -> container.get("restartPolicyRules").items().stream())
                .anyMatch(rule -> rule.get("action").textEquals("RestartAllContainers"));
        if (!anyMayRestartAll) {
            validateStateTransitions(
                    "containerStatuses",
                    status,
                    oldStatus,
                    spec.get("containers").items(),
                    spec,
                    fieldValidator);
            validateStateTransitions(
                    "initContainerStatuses",
                    status,
                    oldStatus,
                    spec.get("initContainers").items(),
                    spec,
                    fieldValidator);
        }
        validateStateTransitions(EPHEMERAL_STATUSES_FIELD, status, oldStatus, List.of(), spec, fieldValidator);
    }

    private static void validateStateTransitions(
            String list,
            Field status,
            Field oldStatus,
            List<Field> containers,
            Field spec,
            FieldValidator fieldValidator) {
        List<Field> before = oldStatus.get(list).items();
        for (int i = 0; i < before.size(); i++) {
            Field terminated = before.get(i).get("state").get("terminated");
            String name = before.get(i).get("name").text();
            boolean restarted = terminated.isPresent()
                    && status.get(list).items().stream()
                            .anyMatch(now -> now.get("name").textEquals(name)
                                    && now.get("state").get("terminated").isAbsent());
            if (restarted
                    && !canRestart(
                            findByName(containers, name),
                            spec,
                            terminated.get("exitCode").longValue())) {
                fieldValidator
                        .errors()
                        .forbidden(
                                status.get(list).path().index(i).child("state"),
                                "may not be transitioned to non-terminated state");
            }
        }
    }

    private static Optional<Field> findByName(List<Field> containers, String name) {
        return containers.stream()
                .filter(each -> each.get("name").textEquals(name))
                .findFirst();
    }

    /**
     * Returns whether the container may restart, according to its first matching restart rule, or else its own restart
     * policy, or else the pod's.
     */
    private static boolean canRestart(Optional<Field> container, Field spec, long exitCode) {
        if (container.isEmpty()) {
            return false;
        }
        Field containerPolicy = container.get().get("restartPolicy");
        boolean byRule = containerPolicy.isPresent()
                && container.get().get("restartPolicyRules").items().stream()
                        .filter(rule -> matchesExitCode(rule.get("exitCodes"), exitCode))
                        .findFirst()
                        .filter(rule -> rule.get("action").textEquals("Restart"))
                        .isPresent();
        String policy = containerPolicy.isPresent()
                ? containerPolicy.text()
                : spec.get("restartPolicy").text();
        return byRule
                || switch (policy) {
                    case "OnFailure" -> exitCode != 0;
                    case "Never" -> false;
                    default -> true;
                };
    }

    private static boolean matchesExitCode(Field exitCodes, long exitCode) {
        boolean listed = exitCodes.get("values").items().stream().anyMatch(each -> each.longValue() == exitCode);
        return exitCodes.get("operator").textEquals("In") && listed
                || exitCodes.get("operator").textEquals("NotIn") && !listed;
    }

    /**
     * @param osName the pod's {@code spec.os}; Linux if it is not set
     */
    static void validateUsers(Field status, String osName, FieldValidator fieldValidator) {
        for (String list : List.of("containerStatuses", "initContainerStatuses", EPHEMERAL_STATUSES_FIELD)) {
            for (Field container : status.get(list).items()) {
                Field linux = container.get("user").get("linux");
                if (linux.isPresent() && osName.equals("windows")) {
                    fieldValidator.forbidden(linux, "cannot be set for a windows pod");
                } else if (linux.isPresent() && (osName.isEmpty() || osName.equals("linux"))) {
                    validateUserOrGroupId(linux.get("uid"), fieldValidator);
                    validateUserOrGroupId(linux.get("gid"), fieldValidator);
                    linux.get("supplementalGroups")
                            .items()
                            .forEach(group -> validateUserOrGroupId(group, fieldValidator));
                }
            }
        }
    }

    private static void validateUserOrGroupId(Field id, FieldValidator fieldValidator) {
        if (id.longValue() < 0 || id.longValue() > MAX_USER_OR_GROUP_ID) {
            fieldValidator
                    .errors()
                    .invalid(
                            id.path(), id.longValue(), "must be between 0 and " + MAX_USER_OR_GROUP_ID + ", inclusive");
        }
    }

    /** Validates device health statuses: each must be unique and refer to a resource that the container requests. */
    static void validateAllocatedResourcesStatus(Field status, Field spec, FieldValidator fieldValidator) {
        validateAllocatedResourcesStatus(
                status.get("containerStatuses"), spec.get("containers").items(), fieldValidator);
        validateAllocatedResourcesStatus(
                status.get("initContainerStatuses"), spec.get("initContainers").items(), fieldValidator);
        for (Field container : status.get(EPHEMERAL_STATUSES_FIELD).items()) {
            Field field = container.get("allocatedResourcesStatus");
            if (field.size() > 0) {
                fieldValidator.forbidden(field, "must not be specified in container status");
            }
        }
    }

    private static void validateAllocatedResourcesStatus(
            Field statuses, List<Field> containers, FieldValidator fieldValidator) {
        for (Field status : statuses.items()) {
            Optional<Field> container =
                    findByName(containers, status.get("name").text());
            for (Field resource : status.get("allocatedResourcesStatus").items()) {
                container.ifPresent(requester ->
                        validateResourceIsRequested(resource.get("name"), requester.get("resources"), fieldValidator));
                Set<String> seen = new HashSet<>();
                for (Field device : resource.get("resources").items()) {
                    fieldValidator.validateOneOf(device.get("health"), "Healthy", "Unhealthy", "Unknown");
                    Field id = device.get("resourceID");
                    if (!seen.add(id.text())) {
                        fieldValidator.errors().duplicate(id.path(), id.text());
                    }
                }
            }
        }
    }

    private static void validateResourceIsRequested(Field name, Field resources, FieldValidator fieldValidator) {
        if (!name.text().startsWith("claim:")) {
            if (resources.get("requests").getMapValue(name.text()).isAbsent()) {
                fieldValidator.reportInvalidString(name, "must match one of the container's resource requests");
            }
            return;
        }
        boolean claimed = resources.get("claims").items().stream().anyMatch(claim -> {
            String request = claim.get("request").text();
            return name.textEquals("claim:" + claim.get("name").text() + (request.isEmpty() ? "" : "/" + request));
        });
        if (!claimed) {
            fieldValidator.reportInvalidString(
                    name,
                    "must match one of the container's resource claims in a format 'claim:<claimName>/<request>' or"
                            + " 'claim:<claimName>' if request is empty");
        }
    }
}
