package io.davit.builtin.devices;

import io.davit.builtin.pods.SchedulingRules;
import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.builtin.rules.IpValidation;
import io.davit.model.name.Names;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Validates a status update of a ResourceClaim. What is already stored is not validated again.
 *
 * @see <a href="https://kubernetes.io/docs/reference/kubernetes-api/workload-resources/resource-claim-v1/">ResourceClaim</a>
 */
final class ResourceClaimStatusRules {

    private static final int MAX_RESERVED_FOR_SIZE = 256;
    private static final int MAX_ALLOCATION_RESULTS = 32;
    private static final int MAX_CONFIGURATIONS = 64;
    private static final int MAX_CONDITIONS = 8;
    private static final int MAX_IPS = 16;
    private static final int MAX_INTERFACE_NAME_LENGTH = 256;
    private static final int MAX_HARDWARE_ADDRESS_LENGTH = 128;
    private static final Pattern UUID_PATTERN = Pattern.compile("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");

    private final Field claim;
    private final Field status;
    private final Field oldStatus;
    private final ResourceClaimRules claimRules;
    private final FieldValidator fieldValidator;

    ResourceClaimStatusRules(Field claim, Field old, FieldValidator fieldValidator) {
        this.claim = claim;
        this.status = claim.get("status");
        this.oldStatus = old.get("status");
        this.claimRules = new ResourceClaimRules(claim.get("spec"), fieldValidator);
        this.fieldValidator = fieldValidator;
    }

    static Set<List<String>> allocatedDeviceIds(Field claim) {
        Set<List<String>> devices = new HashSet<>();
        claim.get("status", "allocation", "devices", "results")
                .items()
                .forEach(result -> devices.add(deviceId(result)));
        return devices;
    }

    static List<String> deviceId(Field device) {
        return Stream.of("driver", "pool", "device", "shareID")
                .map(part -> device.get(part).text())
                .toList();
    }

    void validate() {
        Field reservedFor = status.get("reservedFor");
        Field allocation = status.get("allocation");
        boolean consumerAdded = validateReservedFor(reservedFor);
        validateDeviceStatuses(status.get("devices"));
        if (reservedFor.size() > 0 && allocation.isAbsent()) {
            fieldValidator.forbidden(reservedFor, "may not be specified when `allocated` is not set");
        } else if (consumerAdded && claim.get("metadata", "deletionTimestamp").isPresent()) {
            fieldValidator.forbidden(
                    reservedFor,
                    "new entries may not be added while `deallocationRequested` or `deletionTimestamp` are set");
        }
        if (allocation.isPresent() && oldStatus.get("allocation").isPresent()) {
            fieldValidator.validateImmutable(allocation, oldStatus.get("allocation"));
        } else if (allocation.isPresent()) {
            validateAllocation(allocation);
        }
    }

    /** Returns whether the update adds a consumer. */
    private boolean validateReservedFor(Field reservedFor) {
        Field stored = oldStatus.get("reservedFor");
        List<Field> added = findAddedItems(reservedFor, stored);
        if (added.isEmpty() && reservedFor.size() <= stored.size()) {
            return false;
        }
        ResourceSliceRules.validateUniqueItems(reservedFor, MAX_RESERVED_FOR_SIZE, "uid", fieldValidator, consumer -> {
            if (added.stream().anyMatch(consumer::semanticallyEquals)) {
                List.of("resource", "name", "uid")
                        .forEach(field -> fieldValidator.requireNonEmpty(consumer.get(field)));
            }
        });
        return !added.isEmpty();
    }

    private static List<Field> findAddedItems(Field list, Field stored) {
        Set<Object> storedValues = new HashSet<>();
        stored.items().forEach(item -> storedValues.add(item.value()));
        return list.items().stream()
                .filter(item -> !storedValues.contains(item.value()))
                .toList();
    }

    private void validateDeviceStatuses(Field devices) {
        Field stored = oldStatus.get("devices");
        if (devices.semanticallyEquals(stored)) {
            return;
        }
        Set<List<String>> allocated = allocatedDeviceIds(claim);
        findAddedItems(devices, stored).forEach(device -> validateDeviceStatus(device, allocated));
        Set<List<String>> seen = new HashSet<>();
        for (Field device : devices.items()) {
            if (!seen.add(deviceId(device))) {
                fieldValidator.errors().duplicate(device.path(), formatDeviceId(device));
            }
        }
    }

    private void validateDeviceStatus(Field device, Set<List<String>> allocated) {
        validateDeviceId(device);
        if (!allocated.contains(deviceId(device))) {
            fieldValidator
                    .errors()
                    .invalid(device.path(), formatDeviceId(device), "must be an allocated device in the claim");
        }
        Field conditions = device.get("conditions");
        validateMaxItems(conditions, MAX_CONDITIONS);
        fieldValidator.validateConditions(conditions);
        if (device.get("data").isPresent()) {
            DeviceRules.validateRawObject(device.get("data"), fieldValidator);
        }
        Field network = device.get("networkData");
        fieldValidator.validateMaxLength(network.get("interfaceName"), MAX_INTERFACE_NAME_LENGTH);
        fieldValidator.validateMaxLength(network.get("hardwareAddress"), MAX_HARDWARE_ADDRESS_LENGTH);
        ResourceSliceRules.validateUniqueItems(
                network.get("ips"),
                MAX_IPS,
                "",
                fieldValidator,
                ip -> fieldValidator.validateString(ip, IpValidation::validateInterfaceAddress));
    }

    private static String formatDeviceId(Field device) {
        return String.join(
                "/", deviceId(device).stream().filter(part -> !part.isEmpty()).toList());
    }

    private void validateAllocation(Field allocation) {
        Field results = allocation.get("devices", "results");
        if (validateMaxItems(results, MAX_ALLOCATION_RESULTS)) {
            for (Field result : results.items()) {
                claimRules.validateRequestName(result.get("request"));
                validateDeviceId(result);
                DeviceRules.validateBindingConditions(result, fieldValidator);
            }
        }
        Field configurations = allocation.get("devices", "config");
        if (validateMaxItems(configurations, MAX_CONFIGURATIONS)) {
            configurations.items().forEach(this::validateConfiguration);
        }
        if (allocation.get("nodeSelector").isPresent()) {
            SchedulingRules.validateNodeSelector(allocation.get("nodeSelector"), fieldValidator);
        }
    }

    private void validateConfiguration(Field configuration) {
        if (fieldValidator.requireNonEmpty(configuration.get("source"))) {
            fieldValidator.validateOneOf(configuration.get("source"), "FromClaim", "FromClass");
        }
        claimRules.validateRequestNames(configuration.get("requests"));
        DeviceRules.validateConfiguration(configuration, fieldValidator);
    }

    private void validateDeviceId(Field device) {
        DeviceRules.validateDriver(device.get("driver"), fieldValidator);
        DeviceRules.validatePoolName(device.get("pool"), fieldValidator);
        fieldValidator.validateString(device.get("device"), Names::dns1123Label);
        Field share = device.get("shareID");
        if (share.isPresent() && !UUID_PATTERN.matcher(share.text()).matches()) {
            fieldValidator.reportInvalidString(
                    share,
                    "uid must be in RFC 4122 normalized form, `xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx` with lowercase hexadecimal characters");
        }
    }

    private boolean validateMaxItems(Field list, int max) {
        if (list.size() > max) {
            fieldValidator.errors().tooMany(list.path(), list.size(), max);
        }
        return list.size() <= max;
    }
}
