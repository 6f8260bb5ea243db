package io.davit.scheduler.plugin.devices;

import io.davit.scheduler.cluster.ClusterSnapshot;
import io.davit.scheduler.cluster.NodeInfo;
import io.davit.scheduler.cluster.PodInfo;
import io.fabric8.kubernetes.api.model.resource.v1.AllocationResult;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaimBuilder;
import java.util.ArrayList;
import java.util.List;

/** Computes the updates to a pod's ResourceClaims for a selected node. */
public final class DevicePlanner {

    private DevicePlanner() {}

    /** Returns the claims that change, allocated and reserved for the pod. */
    public static List<ResourceClaim> allocateAndReserve(PodInfo pod, NodeInfo node, ClusterSnapshot cluster) {
        PodResourceClaims claims =
                PodResourceClaims.of(pod.pod(), cluster.listers().resourceClaims());
        if (claims.all().isEmpty()) {
            return List.of();
        }
        List<ResourceClaim> unallocated = DynamicResourcesFilter.unallocatedClaims(claims);
        DeviceAllocationState state = DeviceAllocationState.of(cluster.listers());
        List<DeviceAllocator.SelectedDevice> choices =
                new DeviceAllocator(unallocated, node, state).allocate().orElse(List.of());
        List<ResourceClaim> changed = new ArrayList<>();
        for (ResourceClaim claim : claims.all()) {
            int number = unallocated.indexOf(claim);
            if (number >= 0) {
                List<DeviceAllocator.SelectedDevice> claimChoices = choices.stream()
                        .filter(each -> each.claimIndex() == number)
                        .toList();
                changed.add(withReservation(
                        pod, claim, new AllocationResultFactory(claim, claimChoices, state, node.name()).build()));
            } else if (!PodResourceClaims.isReservedFor(pod.pod(), claim)) {
                changed.add(withReservation(pod, claim, claim.getStatus().getAllocation()));
            }
        }
        return changed;
    }

    private static ResourceClaim withReservation(PodInfo pod, ResourceClaim claim, AllocationResult allocation) {
        return new ResourceClaimBuilder(claim)
                .editOrNewStatus()
                .withAllocation(allocation)
                .addNewReservedFor()
                .withResource("pods")
                .withName(pod.name())
                .withUid(pod.uid())
                .endReservedFor()
                .endStatus()
                .build();
    }
}
