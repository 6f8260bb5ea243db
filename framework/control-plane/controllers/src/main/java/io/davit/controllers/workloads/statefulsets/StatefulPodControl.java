package io.davit.controllers.workloads.statefulsets;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.controllers.workloads.ControlledObjects;
import io.davit.controllers.workloads.ControllerClient;
import io.davit.operator.Events;
import io.davit.operator.cache.Cache;
import io.davit.operator.cache.Key;
import io.davit.operator.controller.Cluster;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Creates and deletes the pods of StatefulSets with their PVCs, and records Events for that. */
final class StatefulPodControl {

    private final Cluster cluster;
    private final ControllerClient controllerClient;
    private final ControlledObjects<StatefulSet, Pod> pods;
    private final Cache<PersistentVolumeClaim> claims;

    StatefulPodControl(Cluster cluster, ControlledObjects<StatefulSet, Pod> pods, Cache<PersistentVolumeClaim> claims) {
        this.cluster = cluster;
        this.controllerClient = new ControllerClient(cluster.api());
        this.pods = pods;
        this.claims = claims;
    }

    boolean isDeleted(Pod pod) {
        return pods.isDeleted(pod);
    }

    void replaceStatus(StatefulSet set) {
        pods.replaceStatus(set);
    }

    /** Creates the missing PVCs and then the pod; empty if the pod has to wait. */
    Optional<Pod> createPod(StatefulSet set, Pod pod, List<PersistentVolumeClaim> desired) {
        String name = pod.getMetadata().getName();
        if (desired.stream()
                .flatMap(claim -> claims.get(Key.of(claim)).stream())
                .anyMatch(claim -> isPendingDeletion(set, claim, name))) {
            return Optional.empty();
        }
        createClaims(set, pod, desired);
        String description = "Pod " + name;
        try {
            Pod created = pods.cacheAndRequeueOwner(set, controllerClient.create(pod));
            recordEvent(set, Events.Type.NORMAL, "SuccessfulCreate", "Create " + description, " successful");
            return Optional.of(created);
        } catch (KubernetesClientException e) {
            if (ControllerClient.isAlreadyExists(e)) {
                return Optional.empty(); // The previous pod still exists, or the cache is stale.
            }
            recordEvent(
                    set,
                    Events.Type.WARNING,
                    "FailedCreate",
                    "Create " + description,
                    " failed error: " + e.getMessage());
            throw e;
        }
    }

    /** Whether the PVC is terminating, or is about to be collected with an earlier pod of this name. A new pod must not use it. */
    private static boolean isPendingDeletion(StatefulSet set, PersistentVolumeClaim claim, String pod) {
        var policy = set.getSpec().getPersistentVolumeClaimRetentionPolicy();
        return claim.getMetadata().getDeletionTimestamp() != null
                || (policy != null
                        && "Delete".equals(policy.getWhenScaled())
                        && claim.getMetadata().getOwnerReferences().stream()
                                .anyMatch(owner -> owner.getKind().equals("Pod")
                                        && owner.getName().equals(pod)));
    }

    /** Creates those of a pod's PVCs that do not exist. */
    void createClaims(StatefulSet set, Pod pod, List<PersistentVolumeClaim> desired) {
        desired.stream()
                .filter(claim -> claims.get(Key.of(claim)).isEmpty())
                .forEach(claim -> createPvc(set, claim, pod.getMetadata().getName()));
    }

    private void createPvc(StatefulSet set, PersistentVolumeClaim claim, String pod) {
        String name = claim.getMetadata().getName();
        try {
            claims.wrote(controllerClient.create(claim));
            recordEvent(
                    set,
                    Events.Type.NORMAL,
                    "SuccessfulCreate",
                    "Create Claim %s Pod %s".formatted(name, pod),
                    " success");
        } catch (KubernetesClientException e) {
            if (!ControllerClient.isAlreadyExists(e)) {
                recordEvent(
                        set,
                        Events.Type.WARNING,
                        "FailedCreate",
                        "Create Claim %s for Pod %s".formatted(name, pod),
                        " failed error: " + e.getMessage());
                throw e;
            }
        }
    }

    /** Restores the identity labels of a pod that was adopted or edited. */
    void restoreIdentityLabels(StatefulSet set, int ordinal, Pod pod) {
        Map<String, String> labels = PodIdentity.identityLabels(set, ordinal);
        if (isDeleted(pod) || pod.getMetadata().getLabels().entrySet().containsAll(labels.entrySet())) {
            return;
        }
        ObjectNode metadata = JsonNodeFactory.instance.objectNode();
        labels.forEach(metadata.putObject("labels")::put);
        pods.cacheAndRequeueOwner(set, controllerClient.patchMetadata(pod, metadata));
    }

    void deletePod(StatefulSet set, Pod pod) {
        String description = "Delete Pod " + pod.getMetadata().getName();
        if (pods.delete(set, pod)) {
            recordEvent(set, Events.Type.NORMAL, "SuccessfulDelete", description, " successful");
        }
    }

    /** Sets or removes the owner of a pod's PVCs, which determines whether they are deleted with it. */
    void updateClaimOwners(StatefulSet set, int ordinal, Pod pod, Optional<HasMetadata> owner) {
        PvcOwners owners = new PvcOwners(set, pod);
        for (PersistentVolumeClaim desired : PodIdentity.buildPvcs(set, ordinal)) {
            claims.get(Key.of(desired)).ifPresent(claim -> {
                List<OwnerReference> before = claim.getMetadata().getOwnerReferences();
                if (owners.hasUnexpectedController(before)) {
                    String message =
                            "PersistentVolumeClaim %s has a conflicting OwnerReference that acts as a manging controller, the retention policy is ignored for this claim"
                                    .formatted(claim.getMetadata().getName());
                    cluster.events().from(StatefulSetController.NAME).warning(set, "ConflictingController", message);
                    return;
                }
                List<OwnerReference> after = owners.withOwner(owner, before);
                if (!before.equals(after)) {
                    controllerClient.replace(new PersistentVolumeClaimBuilder(claim)
                            .editMetadata()
                            .withOwnerReferences(after)
                            .endMetadata()
                            .build());
                }
            });
        }
    }

    private void recordEvent(StatefulSet set, Events.Type type, String reason, String description, String result) {
        String message = description + " in StatefulSet " + set.getMetadata().getName() + result;
        cluster.events().from(StatefulSetController.NAME).record(set, type, reason, message);
    }
}
