package io.davit.scheduler.plugin.devices;

import io.davit.operator.cache.Key;
import io.davit.scheduler.cluster.Listers;
import io.davit.scheduler.cluster.ObjectLister;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceClass;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceRequestAllocationResult;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * The cluster's devices and their allocation state.
 *
 * @param counters the shared counters that remain after the allocations
 */
record DeviceAllocationState(
        DeviceInventory inventory,
        Set<CandidateDevice.Id> allocatedDevices,
        SharedCounters counters,
        ObjectLister<DeviceClass> deviceClasses) {

    static DeviceAllocationState of(Listers listers) {
        DeviceInventory inventory = new DeviceInventory(listers.resourceSlices().all());
        Set<CandidateDevice.Id> allocated = new HashSet<>();
        SharedCounters counters = inventory.initialCounters();
        for (ResourceClaim claim : listers.resourceClaims().all()) {
            if (PodResourceClaims.isAllocated(claim)) {
                for (DeviceRequestAllocationResult each :
                        claim.getStatus().getAllocation().getDevices().getResults()) {
                    CandidateDevice.Id id = CandidateDevice.Id.of(each);
                    CandidateDevice device = inventory.find(id);
                    if (!Boolean.TRUE.equals(each.getAdminAccess()) && allocated.add(id) && device != null) {
                        counters.tryConsume(device);
                    }
                }
            }
        }
        return new DeviceAllocationState(inventory, allocated, counters, listers.deviceClasses());
    }

    Optional<DeviceClass> findDeviceClass(String name) {
        return deviceClasses.get(new Key(null, name));
    }
}
