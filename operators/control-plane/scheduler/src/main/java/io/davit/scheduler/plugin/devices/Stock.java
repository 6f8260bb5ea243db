package io.davit.scheduler.plugin.devices;

import io.davit.operator.runtime.watch.Key;
import io.davit.scheduler.cluster.KnownObjects;
import io.davit.scheduler.cluster.Lookup;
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
record Stock(Inventory inventory, Set<Candidate.Id> taken, Counters counters, Lookup<DeviceClass> classes) {

    static Stock of(KnownObjects known) {
        Inventory inventory = new Inventory(known.resourceSlices().all());
        Set<Candidate.Id> taken = new HashSet<>();
        Counters counters = inventory.counters();
        for (ResourceClaim claim : known.resourceClaims().all()) {
            if (PodClaims.isAllocated(claim)) {
                for (DeviceRequestAllocationResult each :
                        claim.getStatus().getAllocation().getDevices().getResults()) {
                    Candidate.Id id = Candidate.Id.of(each);
                    Candidate device = inventory.find(id);
                    if (!Boolean.TRUE.equals(each.getAdminAccess()) && taken.add(id) && device != null) {
                        counters.take(device);
                    }
                }
            }
        }
        return new Stock(inventory, taken, counters, known.deviceClasses());
    }

    Optional<DeviceClass> deviceClass(String name) {
        return classes.get(new Key(null, name));
    }
}
