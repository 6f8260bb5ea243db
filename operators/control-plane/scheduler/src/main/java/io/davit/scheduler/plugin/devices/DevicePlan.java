package io.davit.scheduler.plugin.devices;

import io.davit.scheduler.cluster.ClusterState;
import io.davit.scheduler.cluster.NodeState;
import io.davit.scheduler.cluster.PodDemand;
import io.fabric8.kubernetes.api.model.resource.v1.AllocationResult;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaimBuilder;
import java.util.ArrayList;
import java.util.List;

/** Computes the updates to a pod's ResourceClaims for a selected node. */
public final class DevicePlan {

    private DevicePlan() {}

    /** Returns the claims that change, allocated and reserved for the pod. */
    public static List<ResourceClaim> of(PodDemand pod, NodeState node, ClusterState cluster) {
        PodClaims claims = PodClaims.of(pod.pod(), cluster.known().resourceClaims());
        if (claims.all().isEmpty()) {
            return List.of();
        }
        List<ResourceClaim> open = DevicesFilter.open(claims);
        Stock stock = Stock.of(cluster.known());
        List<DeviceSearch.Choice> choices =
                new DeviceSearch(open, node, stock).find().orElse(List.of());
        List<ResourceClaim> changed = new ArrayList<>();
        for (ResourceClaim claim : claims.all()) {
            int number = open.indexOf(claim);
            if (number >= 0) {
                List<DeviceSearch.Choice> own =
                        choices.stream().filter(each -> each.claim() == number).toList();
                changed.add(reserved(pod, claim, new Allocation(claim, own, stock, node.name()).result()));
            } else if (!PodClaims.isReservedFor(pod.pod(), claim)) {
                changed.add(reserved(pod, claim, claim.getStatus().getAllocation()));
            }
        }
        return changed;
    }

    private static ResourceClaim reserved(PodDemand pod, ResourceClaim claim, AllocationResult allocation) {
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
