package io.davit.controllers.devices;

import io.davit.controllers.workloads.ControllerClient;
import io.davit.controllers.workloads.ControllerRefs;
import io.davit.controllers.workloads.PodStates;
import io.davit.operator.cache.Cache;
import io.davit.operator.cache.Key;
import io.davit.operator.controller.Cluster;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.resource.v1.AllocationResult;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaimBuilder;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaimConsumerReference;
import java.util.List;
import java.util.Optional;

/** Deallocates a ResourceClaim when the last pod that used it has terminated. */
final class ResourceClaimReleaser {

    private static final String FINALIZER = "resource.kubernetes.io/delete-protection";

    private final Cluster cluster;
    private final ControllerClient controllerClient;
    private final Cache<Pod> pods;

    ResourceClaimReleaser(Cluster cluster, Cache<Pod> pods) {
        this.cluster = cluster;
        this.controllerClient = new ControllerClient(cluster.api());
        this.pods = pods;
    }

    void sync(ResourceClaim claim) {
        List<ResourceClaimConsumerReference> before =
                claim.getStatus() == null ? List.of() : claim.getStatus().getReservedFor();
        List<ResourceClaimConsumerReference> users =
                before.stream().filter(user -> isUsedBy(claim, user)).toList();
        boolean hasFinalizer = claim.getMetadata().getFinalizers().contains(FINALIZER);
        boolean isDeleting = claim.getMetadata().getDeletionTimestamp() != null;
        if (users.size() < before.size()) {
            ResourceClaim changed = updateReservedFor(claim, users, hasFinalizer);
            if (users.isEmpty() && hasFinalizer) {
                removeFinalizer(changed);
            }
        } else if (hasFinalizer && isDeleting && users.isEmpty()) {
            removeFinalizer(
                    claim.getStatus() == null || claim.getStatus().getAllocation() == null
                            ? claim
                            : updateReservedFor(claim, users, true));
        }
        if (users.isEmpty() && !isDeleting && isOrphaned(claim)) {
            controllerClient.delete(claim);
        }
    }

    private ResourceClaim updateReservedFor(
            ResourceClaim claim, List<ResourceClaimConsumerReference> users, boolean hasFinalizer) {
        AllocationResult devices =
                users.isEmpty() && hasFinalizer ? null : claim.getStatus().getAllocation();
        return controllerClient.replaceStatus(new ResourceClaimBuilder(claim)
                .editStatus()
                .withReservedFor(users)
                .withAllocation(devices)
                .endStatus()
                .build());
    }

    private void removeFinalizer(ResourceClaim claim) {
        controllerClient.replace(new ResourceClaimBuilder(claim)
                .editMetadata()
                .removeFromFinalizers(FINALIZER)
                .endMetadata()
                .build());
    }

    /**
     * Returns whether a consumer still uses the claim. A pod that is not in the cache may be new, so it is read from
     * the API server.
     */
    private boolean isUsedBy(ResourceClaim claim, ResourceClaimConsumerReference user) {
        if (!"pods".equals(user.getResource())) {
            return true;
        }
        Key key = new Key(claim.getMetadata().getNamespace(), user.getName());
        return pods.get(key)
                .or(() -> cluster.api().get(Pod.class, key.namespace(), key.name()))
                .filter(pod -> pod.getMetadata().getUid().equals(user.getUid()) && !isPodDone(pod))
                .isPresent();
    }

    /** Returns whether none of the pod's containers is running or will run again. */
    private static boolean isPodDone(Pod pod) {
        String node = pod.getSpec().getNodeName();
        return PodStates.isTerminal(pod)
                || (pod.getMetadata().getDeletionTimestamp() != null && (node == null || node.isEmpty()));
    }

    /** Returns whether the claim was generated for a pod that has terminated but still exists. */
    private boolean isOrphaned(ResourceClaim claim) {
        Optional<OwnerReference> owner =
                ControllerRefs.controllerOf(claim).filter(each -> each.getKind().equals("Pod"));
        return owner.flatMap(each -> pods.get(new Key(claim.getMetadata().getNamespace(), each.getName())))
                .filter(pod -> !pod.getMetadata().getUid().equals(owner.get().getUid()) || isPodDone(pod))
                .isPresent();
    }
}
