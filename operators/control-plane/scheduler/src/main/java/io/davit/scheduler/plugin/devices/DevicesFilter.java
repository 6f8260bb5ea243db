package io.davit.scheduler.plugin.devices;

import io.davit.scheduler.cluster.ClusterState;
import io.davit.scheduler.cluster.NodeState;
import io.davit.scheduler.cluster.PodDemand;
import io.davit.scheduler.plugin.Filter;
import io.davit.scheduler.plugin.Filter.Check;
import io.davit.scheduler.plugin.Filter.Reason;
import io.davit.scheduler.plugin.Filter.Refusal;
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
public final class DevicesFilter {

    private static final int MOST_PODS = 256;

    private DevicesFilter() {}

    public static Check of(PodDemand pod, ClusterState cluster) {
        PodClaims claims = PodClaims.of(pod.pod(), cluster.known().resourceClaims());
        if (!claims.problem().isEmpty()) {
            return new Refusal(claims.problem());
        }
        if (claims.all().isEmpty()) {
            return Filter.ANY_NODE;
        }
        if (claims.all().stream().anyMatch(claim -> isFull(pod, claim))) {
            return new Refusal("resourceclaim in use");
        }
        Stock stock = Stock.of(cluster.known());
        List<ResourceClaim> open = open(claims);
        Optional<String> problem = open.stream()
                .flatMap(claim -> claim.getSpec().getDevices().getRequests().stream())
                .flatMap(request -> missingClass(request, stock).stream())
                .findFirst();
        return problem.isPresent() ? new Refusal(problem.get()) : node -> reasons(node, claims, open, stock);
    }

    private static List<Reason> reasons(NodeState node, PodClaims claims, List<ResourceClaim> open, Stock stock) {
        if (!open.isEmpty() && new DeviceSearch(open, node, stock).find().isEmpty()) {
            return Reason.lasting("cannot allocate all claims");
        }
        return claims.all().stream().allMatch(claim -> isAvailable(claim, node))
                ? List.of()
                : Reason.lasting("resourceclaim not available on the node");
    }

    static List<ResourceClaim> open(PodClaims claims) {
        return claims.all().stream()
                .filter(claim -> !PodClaims.isAllocated(claim))
                .toList();
    }

    private static boolean isFull(PodDemand pod, ResourceClaim claim) {
        return claim.getStatus() != null
                && claim.getStatus().getReservedFor().size() >= MOST_PODS
                && !PodClaims.isReservedFor(pod.pod(), claim);
    }

    private static Optional<String> missingClass(DeviceRequest request, Stock stock) {
        return Wish.of(request).stream()
                .filter(wish -> stock.deviceClass(wish.className()).isEmpty())
                .map(wish -> "request %s: device class %s does not exist".formatted(wish.name(), wish.className()))
                .findFirst();
    }

    /** Returns whether the node can access the claim's allocated devices, if any. */
    private static boolean isAvailable(ResourceClaim claim, NodeState node) {
        NodeSelector nodes =
                PodClaims.isAllocated(claim) ? claim.getStatus().getAllocation().getNodeSelector() : null;
        return nodes == null || Inventory.isSelected(node, nodes);
    }

    /** Returns an allocated claim that no other pod uses and that restricts the pod to nodes where it does not fit. */
    public static Optional<ResourceClaim> idle(PodDemand pod, ClusterState cluster) {
        return PodClaims.of(pod.pod(), cluster.known().resourceClaims()).all().stream()
                .filter(claim -> PodClaims.isAllocated(claim)
                        && claim.getStatus().getReservedFor().stream()
                                .allMatch(user -> pod.uid().equals(user.getUid()))
                        && !cluster.nodes().stream().allMatch(node -> isAvailable(claim, node)))
                .findFirst();
    }

    /** Returns the part of an unschedulable pod's message that is about its claims. */
    public static String outlook(PodDemand pod, ClusterState cluster) {
        if (!PodClaims.areUsed(pod.pod())) {
            return "no new claims to deallocate";
        }
        return idle(pod, cluster).isPresent() ? "deallocation of ResourceClaim completed" : "still not schedulable";
    }
}
