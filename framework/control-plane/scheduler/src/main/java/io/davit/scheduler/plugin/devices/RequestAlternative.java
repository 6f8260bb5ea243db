package io.davit.scheduler.plugin.devices;

import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.resource.v1.CapacityRequirements;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceRequest;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceSelector;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceSubRequest;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceToleration;
import io.fabric8.kubernetes.api.model.resource.v1.ExactDeviceRequest;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One alternative for satisfying a device request of a claim.
 *
 * @param requestName the request's name
 * @param name the request's name, or {@code request/subrequest}
 * @param count the number of devices; ignored if all are requested
 * @param adminAccess whether it requests admin access, which leaves the device available to others
 */
record RequestAlternative(
        String requestName,
        String name,
        String deviceClassName,
        List<DeviceSelector> selectors,
        boolean allDevices,
        long count,
        boolean adminAccess,
        List<DeviceToleration> tolerations,
        Map<String, Quantity> capacity) {

    /** Returns the request's alternatives, in order of preference. */
    static List<RequestAlternative> of(DeviceRequest request) {
        ExactDeviceRequest exactly = request.getExactly();
        return exactly != null
                ? List.of(of(request.getName(), exactly))
                : request.getFirstAvailable().stream()
                        .map(each -> of(request.getName(), each))
                        .toList();
    }

    private static RequestAlternative of(String name, ExactDeviceRequest request) {
        return new RequestAlternative(
                name,
                name,
                request.getDeviceClassName(),
                request.getSelectors(),
                isAllocationModeAll(request.getAllocationMode()),
                countOrDefault(request.getCount()),
                Boolean.TRUE.equals(request.getAdminAccess()),
                request.getTolerations(),
                capacityRequests(request.getCapacity()));
    }

    private static RequestAlternative of(String name, DeviceSubRequest request) {
        return new RequestAlternative(
                name,
                name + "/" + request.getName(),
                request.getDeviceClassName(),
                request.getSelectors(),
                isAllocationModeAll(request.getAllocationMode()),
                countOrDefault(request.getCount()),
                false,
                request.getTolerations(),
                capacityRequests(request.getCapacity()));
    }

    private static boolean isAllocationModeAll(@Nullable String mode) {
        return "All".equals(mode);
    }

    private static long countOrDefault(@Nullable Long count) {
        return Objects.requireNonNullElse(count, 1L);
    }

    private static Map<String, Quantity> capacityRequests(@Nullable CapacityRequirements required) {
        return required == null || required.getRequests() == null ? Map.of() : required.getRequests();
    }

    /** Returns whether the list of request names includes this one. An empty list includes all. */
    boolean isListedIn(List<String> requests) {
        return requests.isEmpty() || requests.contains(requestName) || requests.contains(name);
    }
}
