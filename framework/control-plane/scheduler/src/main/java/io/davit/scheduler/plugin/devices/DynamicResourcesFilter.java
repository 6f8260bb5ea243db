package io.davit.scheduler.plugin.devices;

import io.davit.scheduler.cluster.ClusterSnapshot;
import io.davit.scheduler.cluster.NodeInfo;
import io.davit.scheduler.cluster.PodInfo;
import io.davit.scheduler.plugin.FilterPlugin;
import io.davit.scheduler.plugin.FilterPlugin.NodeCheck;
import io.davit.scheduler.plugin.FilterPlugin.PreFilterRejection;
import io.davit.scheduler.plugin.FilterPlugin.Reason;
import io.fabric8.kubernetes.api.model.NodeSelector;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceRequest;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;
import java.util.List;
import java.util.Optional;

/**
 * The {@code DynamicResources} filter: accepts nodes that can access the devices that the pod's ResourceClaims request
 * or are allocated.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/scheduling-eviction/dynamic-resource-allocation/">Dynamic resource
 *     allocation</a>
 */
public final class DynamicResourcesFilter {

    private static final int MAX_RESERVED_FOR = 256;

    private DynamicResourcesFilter() {}

    public static NodeCheck preFilter(PodInfo pod, ClusterSnapshot cluster) {
        PodResourceClaims claims =
                PodResourceClaims.of(pod.pod(), cluster.listers().resourceClaims());
        if (!claims.pendingReason().isEmpty()) {
            return new PreFilterRejection(claims.pendingReason());
        }
        if (claims.all().isEmpty()) {
            return FilterPlugin.ACCEPT_ALL_NODES;
        }
        if (claims.all().stream().anyMatch(claim -> isFullyReserved(pod, claim))) {
            return new PreFilterRejection("resourceclaim in use");
        }
        DeviceAllocationState state = DeviceAllocationState.of(cluster.listers());
        List<ResourceClaim> unallocatedClaims = unallocatedClaims(claims);
        Optional<String> problem = unallocatedClaims.stream()
                .flatMap(claim -> claim.getSpec().getDevices().getRequests().stream())
                .flatMap(request -> findMissingClassError(request, state).stream())
                .findFirst();
        return problem.isPresent()
                ? new PreFilterRejection(problem.get())
                : node -> rejectionReasons(node, claims, unallocatedClaims, state);
    }

    private static List<Reason> rejectionReasons(
            NodeInfo node, PodResourceClaims claims, List<ResourceClaim> unallocated, DeviceAllocationState state) {
        if (!unallocated.isEmpty()
                && new DeviceAllocator(unallocated, node, state).allocate().isEmpty()) {
            return Reason.unresolvable("cannot allocate all claims");
        }
        return claims.all().stream().allMatch(claim -> isAvailableOnNode(claim, node))
                ? List.of()
                : Reason.unresolvable("resourceclaim not available on the node");
    }

    static List<ResourceClaim> unallocatedClaims(PodResourceClaims claims) {
        return claims.all().stream()
                .filter(claim -> !PodResourceClaims.isAllocated(claim))
                .toList();
    }

    private static boolean isFullyReserved(PodInfo pod, ResourceClaim claim) {
        return claim.getStatus() != null
                && claim.getStatus().getReservedFor().size() >= MAX_RESERVED_FOR
                && !PodResourceClaims.isReservedFor(pod.pod(), claim);
    }

    private static Optional<String> findMissingClassError(DeviceRequest request, DeviceAllocationState state) {
        return RequestAlternative.of(request).stream()
                .filter(alternative ->
                        state.findDeviceClass(alternative.deviceClassName()).isEmpty())
                .map(alternative -> "request %s: device class %s does not exist"
                        .formatted(alternative.name(), alternative.deviceClassName()))
                .findFirst();
    }

    /** Returns whether the node can access the claim's allocated devices, if any. */
    private static boolean isAvailableOnNode(ResourceClaim claim, NodeInfo node) {
        NodeSelector nodes = PodResourceClaims.isAllocated(claim)
                ? claim.getStatus().getAllocation().getNodeSelector()
                : null;
        return nodes == null || DeviceInventory.matchesNodeSelector(node, nodes);
    }

    /** Returns an allocated claim that no other pod uses and that restricts the pod to nodes where it does not fit. */
    public static Optional<ResourceClaim> findClaimToDeallocate(PodInfo pod, ClusterSnapshot cluster) {
        return PodResourceClaims.of(pod.pod(), cluster.listers().resourceClaims()).all().stream()
                .filter(claim -> PodResourceClaims.isAllocated(claim)
                        && claim.getStatus().getReservedFor().stream()
                                .allMatch(user -> pod.uid().equals(user.getUid()))
                        && !cluster.nodes().stream().allMatch(node -> isAvailableOnNode(claim, node)))
                .findFirst();
    }

    /** Returns the part of an unschedulable pod's message that is about its claims. */
    public static String postFilterMessage(PodInfo pod, ClusterSnapshot cluster) {
        if (!PodResourceClaims.hasClaims(pod.pod())) {
            return "no new claims to deallocate";
        }
        return findClaimToDeallocate(pod, cluster).isPresent()
                ? "deallocation of ResourceClaim completed"
                : "still not schedulable";
    }
}
