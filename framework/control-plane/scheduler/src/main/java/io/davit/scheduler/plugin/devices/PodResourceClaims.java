package io.davit.scheduler.plugin.devices;

import io.davit.operator.cache.Key;
import io.davit.scheduler.cluster.ObjectLister;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodResourceClaim;
import io.fabric8.kubernetes.api.model.PodResourceClaimStatus;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The ResourceClaims that a pod uses.
 *
 * @param pendingReason why the pod cannot be scheduled yet; empty if it can
 */
public record PodResourceClaims(List<ResourceClaim> all, String pendingReason) {

    private static final PodResourceClaims EMPTY = new PodResourceClaims(List.of(), "");

    private static PodResourceClaims pending(String problem) {
        return new PodResourceClaims(List.of(), problem);
    }

    public static boolean hasClaims(Pod pod) {
        return !pod.getSpec().getResourceClaims().isEmpty();
    }

    public static PodResourceClaims of(Pod pod, ObjectLister<ResourceClaim> lister) {
        if (!hasClaims(pod)) {
            return EMPTY;
        }
        String namespace = pod.getMetadata().getNamespace();
        List<ResourceClaim> claims = new ArrayList<>();
        for (PodResourceClaim podClaim : pod.getSpec().getResourceClaims()) {
            Optional<PodResourceClaimStatus> created = findClaimStatus(pod, podClaim);
            boolean fromTemplate = podClaim.getResourceClaimName() == null;
            if (fromTemplate && created.isEmpty()) {
                return pending("pod \"%s\": ResourceClaim not created yet".formatted(Key.of(pod)));
            }
            String name = fromTemplate ? created.get().getResourceClaimName() : podClaim.getResourceClaimName();
            if (name == null) {
                continue; // the claim was not needed
            }
            Optional<ResourceClaim> claim = lister.get(new Key(namespace, name));
            if (claim.isEmpty()) {
                return pending("resourceclaim.resource.k8s.io \"%s\" not found".formatted(name));
            }
            if (claim.get().getMetadata().getDeletionTimestamp() != null) {
                return pending("resourceclaim \"%s\" is being deleted".formatted(name));
            }
            if (fromTemplate && !isOwnedBy(pod, claim.get())) {
                return pending("ResourceClaim %s/%s was not created for pod %s (pod is not owner)"
                        .formatted(namespace, name, Key.of(pod)));
            }
            claims.add(claim.get());
        }
        return new PodResourceClaims(claims, "");
    }

    /** Returns whether the pod references the claim, or a template that it may have been created from. */
    public static boolean mayReferenceClaim(Pod pod, ResourceClaim claim) {
        return pod.getSpec().getResourceClaims().stream()
                        .anyMatch(podClaim -> claim.getMetadata().getName().equals(podClaim.getResourceClaimName()))
                || isOwnedBy(pod, claim);
    }

    private static Optional<PodResourceClaimStatus> findClaimStatus(Pod pod, PodResourceClaim podClaim) {
        return pod.getStatus() == null
                ? Optional.empty()
                : pod.getStatus().getResourceClaimStatuses().stream()
                        .filter(each -> each.getName().equals(podClaim.getName()))
                        .findFirst();
    }

    private static boolean isOwnedBy(Pod pod, ResourceClaim claim) {
        return claim.getMetadata().getOwnerReferences().stream()
                .map(OwnerReference::getUid)
                .anyMatch(pod.getMetadata().getUid()::equals);
    }

    /** Returns whether the claim's status reserves it for the pod. */
    static boolean isReservedFor(Pod pod, ResourceClaim claim) {
        return claim.getStatus() != null
                && claim.getStatus().getReservedFor().stream()
                        .anyMatch(each -> pod.getMetadata().getUid().equals(each.getUid()));
    }

    static boolean isAllocated(ResourceClaim claim) {
        return claim.getStatus() != null && claim.getStatus().getAllocation() != null;
    }
}
