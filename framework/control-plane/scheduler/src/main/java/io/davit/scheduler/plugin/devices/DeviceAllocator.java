package io.davit.scheduler.plugin.devices;

import io.davit.cel.Value;
import io.davit.operator.cache.Key;
import io.davit.scheduler.cluster.NodeInfo;
import io.davit.scheduler.predicates.Taints;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.TaintBuilder;
import io.fabric8.kubernetes.api.model.TolerationBuilder;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceCapacity;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceClass;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceConstraint;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceRequest;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceTaint;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Allocates the devices of one node to unallocated ResourceClaims.
 *
 * <p>It tries devices in the order in which drivers list them, and backtracks when the remaining requests cannot be
 * satisfied. The first solution wins, and one is found if any exists.
 */
final class DeviceAllocator {

    /** The maximum number of devices per claim. */
    private static final int MAX_DEVICES = 32;

    /** Bounds the search, because a claim can have billions of combinations. */
    private static final int MAX_SEARCH_STEPS = 100_000;

    private final List<ResourceClaim> claims;
    private final NodeInfo node;
    private final DeviceAllocationState state;
    private final List<CandidateDevice> devices;
    private final SharedCounters counters;
    private final Map<RequestAlternative, List<CandidateDevice>> matchingDevicesCache = new HashMap<>();
    private final Map<CandidateDevice, Value> celValuesByDevice = new IdentityHashMap<>();
    private final List<SelectedDevice> selectedDevices = new ArrayList<>();
    private int stepCount;

    /**
     * @param claimIndex the index of the claim that gets the device
     */
    record SelectedDevice(int claimIndex, RequestAlternative subRequest, CandidateDevice device) {}

    DeviceAllocator(List<ResourceClaim> claims, NodeInfo node, DeviceAllocationState state) {
        this.claims = claims;
        this.node = node;
        this.state = state;
        this.devices = state.inventory().devicesFor(node);
        this.counters = state.counters().copy();
    }

    /** Returns the allocated devices, or empty if the node cannot satisfy the claims. */
    Optional<List<SelectedDevice>> allocate() {
        return allocateRequest(0, 0) ? Optional.of(List.copyOf(selectedDevices)) : Optional.empty();
    }

    private boolean allocateRequest(int claimIndex, int requestIndex) {
        if (claimIndex == claims.size()) {
            return true;
        }
        List<DeviceRequest> requests =
                claims.get(claimIndex).getSpec().getDevices().getRequests();
        if (requestIndex == requests.size()) {
            return allocateRequest(claimIndex + 1, 0);
        }
        for (RequestAlternative alternative : RequestAlternative.of(requests.get(requestIndex))) {
            List<CandidateDevice> candidates = matchingDevicesCache.computeIfAbsent(
                    alternative, each -> matchingDevices(each, claims.get(claimIndex)));
            long count = alternative.allDevices() ? candidates.size() : alternative.count();
            if (count > 0
                    && count <= candidates.size()
                    && count + allocatedCount(claimIndex) <= MAX_DEVICES
                    && chooseDevices(claimIndex, requestIndex, alternative, count, candidates, 0)) {
                return true;
            }
        }
        return false;
    }

    private long allocatedCount(int claimIndex) {
        return selectedDevices.stream()
                .filter(each -> each.claimIndex() == claimIndex)
                .count();
    }

    private boolean chooseDevices(
            int claimIndex,
            int requestIndex,
            RequestAlternative alternative,
            long count,
            List<CandidateDevice> candidates,
            int from) {
        if (count == 0) {
            return allocateRequest(claimIndex, requestIndex + 1);
        }
        for (int i = from; i + count <= candidates.size() && stepCount++ < MAX_SEARCH_STEPS; i++) {
            SelectedDevice choice = new SelectedDevice(claimIndex, alternative, candidates.get(i));
            if (isDeviceAvailable(choice)
                    && satisfiesConstraints(choice)
                    && (alternative.adminAccess() || counters.tryConsume(choice.device()))) {
                selectedDevices.add(choice);
                if (chooseDevices(claimIndex, requestIndex, alternative, count - 1, candidates, i + 1)) {
                    return true;
                }
                selectedDevices.removeLast();
                if (!alternative.adminAccess()) {
                    counters.release(choice.device());
                }
            }
        }
        return false;
    }

    private boolean isDeviceAvailable(SelectedDevice choice) {
        boolean allocatedHere = selectedDevices.stream()
                .filter(other -> other.device().id().equals(choice.device().id()))
                .anyMatch(other -> !choice.subRequest().adminAccess() || other.claimIndex() == choice.claimIndex());
        return !allocatedHere
                && (choice.subRequest().adminAccess()
                        || !state.allocatedDevices().contains(choice.device().id()));
    }

    /** Returns whether the device satisfies the claim's constraints, given the devices already chosen. */
    private boolean satisfiesConstraints(SelectedDevice choice) {
        return claims.get(choice.claimIndex()).getSpec().getDevices().getConstraints().stream()
                .allMatch(constraint -> satisfiesConstraints(choice, constraint));
    }

    private boolean satisfiesConstraints(SelectedDevice choice, DeviceConstraint constraint) {
        if (!choice.subRequest().isListedIn(constraint.getRequests())) {
            return true;
        }
        boolean same = constraint.getMatchAttribute() != null;
        String name = same ? constraint.getMatchAttribute() : constraint.getDistinctAttribute();
        Object value = choice.device().findAttribute(name);
        return value != null
                && selectedDevices.stream()
                        .filter(other -> other.claimIndex() == choice.claimIndex()
                                && other.subRequest().isListedIn(constraint.getRequests()))
                        .allMatch(other -> value.equals(other.device().findAttribute(name)) == same);
    }

    /** Returns the node's devices that match a request, whether allocated or not. */
    private List<CandidateDevice> matchingDevices(RequestAlternative alternative, ResourceClaim claim) {
        if (alternative.allDevices() && state.inventory().hasIncompletePool(node)) {
            return List.of(); // the complete set of devices is unknown
        }
        DeviceClass deviceClass =
                state.findDeviceClass(alternative.deviceClassName()).orElse(null);
        if (deviceClass == null) {
            return List.of();
        }
        return devices.stream()
                .filter(device -> hasCapacity(device, alternative) && toleratesTaints(device, alternative))
                .filter(device -> {
                    Value value = celValuesByDevice.computeIfAbsent(
                            device, each -> each.toDeviceFacts().value());
                    return DeviceSelectorEvaluator.matchesAll(
                                    deviceClass.getSpec().getSelectors(),
                                    device,
                                    value,
                                    "class " + deviceClass.getMetadata().getName())
                            && DeviceSelectorEvaluator.matchesAll(
                                    alternative.selectors(), device, value, "claim " + Key.of(claim));
                })
                .toList();
    }

    private static boolean hasCapacity(CandidateDevice device, RequestAlternative alternative) {
        Map<String, DeviceCapacity> capacity =
                Objects.requireNonNullElse(device.device().getCapacity(), Map.of());
        return alternative.capacity().entrySet().stream().allMatch(required -> {
            DeviceCapacity available = capacity.get(required.getKey());
            return available != null && isSufficient(available.getValue(), required.getValue());
        });
    }

    private static boolean isSufficient(@Nullable Quantity available, Quantity required) {
        return available != null && available.getNumericalAmount().compareTo(required.getNumericalAmount()) >= 0;
    }

    private static boolean toleratesTaints(CandidateDevice device, RequestAlternative alternative) {
        return device.device().getTaints().stream()
                .filter(taint -> List.of(Taints.NO_SCHEDULE, Taints.NO_EXECUTE).contains(taint.getEffect()))
                .allMatch(taint -> isTolerated(taint, alternative));
    }

    private static boolean isTolerated(DeviceTaint taint, RequestAlternative alternative) {
        return alternative.tolerations().stream()
                .anyMatch(each -> Taints.tolerates(
                        new TolerationBuilder()
                                .withKey(each.getKey())
                                .withOperator(each.getOperator())
                                .withValue(each.getValue())
                                .withEffect(each.getEffect())
                                .build(),
                        new TaintBuilder()
                                .withKey(taint.getKey())
                                .withValue(taint.getValue())
                                .withEffect(taint.getEffect())
                                .build()));
    }
}
