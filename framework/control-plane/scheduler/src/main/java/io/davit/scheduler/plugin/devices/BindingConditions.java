package io.davit.scheduler.plugin.devices;

import io.davit.scheduler.plugin.SchedulingException;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.resource.v1.AllocationResult;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceRequestAllocationResult;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * Evaluates device binding conditions, through which drivers report that a pod's devices are ready for it to be bound.
 *
 * @see <a
 *     href="https://github.com/kubernetes/enhancements/tree/master/keps/sig-scheduling/5007-device-attach-before-pod-scheduled">KEP-5007</a>
 */
public final class BindingConditions {

    private static final Duration BINDING_TIMEOUT = Duration.ofMinutes(10);

    private BindingConditions() {}

    /**
     * Returns the remaining time to wait for the drivers.
     *
     * @return empty if all conditions are met
     * @throws SchedulingException if a driver reports a failure, or on timeout
     */
    public static Optional<Duration> remainingBindingTimeout(Collection<ResourceClaim> claims, Instant now) {
        Optional<Duration> min = Optional.empty();
        for (ResourceClaim claim : claims) {
            if (!areBindingConditionsMet(claim)) {
                Duration left = Duration.between(now, allocationTime(claim, now).plus(BINDING_TIMEOUT));
                if (!left.isPositive()) {
                    throw new SchedulingException("device binding timeout");
                }
                min = min.filter(other -> other.compareTo(left) < 0).or(() -> Optional.of(left));
            }
        }
        return min;
    }

    /** Returns whether the claim's devices are prepared for a single pod. */
    static boolean isPreparedForSinglePod(ResourceClaim claim) {
        return allocationResults(claim).stream()
                        .anyMatch(result -> !result.getBindingConditions().isEmpty())
                && claim.getStatus().getReservedFor().size() == 1;
    }

    private static boolean areBindingConditionsMet(ResourceClaim claim) {
        boolean done = true;
        for (DeviceRequestAllocationResult result : allocationResults(claim)) {
            List<Condition> conditions = reportedConditions(claim, result);
            for (Condition each : conditions) {
                if (result.getBindingFailureConditions().contains(each.getType()) && isTrue(each)) {
                    throw new SchedulingException("claim %s binding failed: reason=%s, message=\"%s\""
                            .formatted(claim.getMetadata().getName(), each.getReason(), each.getMessage()));
                }
            }
            done &= result.getBindingConditions().stream()
                    .allMatch(type ->
                            conditions.stream().anyMatch(each -> each.getType().equals(type) && isTrue(each)));
        }
        return done;
    }

    private static boolean isTrue(Condition condition) {
        return "True".equals(condition.getStatus());
    }

    private static List<DeviceRequestAllocationResult> allocationResults(ResourceClaim claim) {
        return PodResourceClaims.isAllocated(claim)
                ? claim.getStatus().getAllocation().getDevices().getResults()
                : List.of();
    }

    private static List<Condition> reportedConditions(ResourceClaim claim, DeviceRequestAllocationResult result) {
        return claim.getStatus().getDevices().stream()
                .filter(device -> CandidateDevice.Id.of(result)
                        .equals(new CandidateDevice.Id(device.getDriver(), device.getPool(), device.getDevice())))
                .flatMap(device -> device.getConditions().stream())
                .toList();
    }

    private static Instant allocationTime(ResourceClaim claim, Instant now) {
        AllocationResult allocation = claim.getStatus().getAllocation();
        return allocation.getAllocationTimestamp() == null ? now : Instant.parse(allocation.getAllocationTimestamp());
    }
}
