package io.davit.controllers.volumes;

import io.davit.controllers.workloads.ControllerClient;
import io.davit.controllers.workloads.PodStates;
import io.davit.operator.cache.Cache;
import io.davit.operator.cache.Key;
import io.davit.operator.controller.Cluster;
import io.davit.operator.controller.Controller;
import io.davit.scheduler.predicates.PvcRules;
import io.fabric8.kubernetes.api.model.ObjectReference;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimStatus;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimStatusBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.storage.StorageClass;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Binds PVCs to PVs, and updates the status of both.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/storage/persistent-volumes/">Persistent volumes</a>
 */
public final class PersistentVolumeController implements Controller {

    private static final String NAME = "persistentvolume-binder-controller";
    private static final String EVENT_SOURCE = "persistentvolume-controller";
    private static final String BOUND_BY_CONTROLLER_ANNOTATION = "pv.kubernetes.io/bound-by-controller";
    private static final String BIND_COMPLETED_ANNOTATION = "pv.kubernetes.io/bind-completed";
    private static final String PROVISIONER_ANNOTATION = "volume.kubernetes.io/storage-provisioner";
    private static final String BETA_PROVISIONER_ANNOTATION = "volume.beta.kubernetes.io/storage-provisioner";
    private static final String PROVISIONED_BY_ANNOTATION = "pv.kubernetes.io/provisioned-by";
    private static final String SELECTED_NODE_ANNOTATION = "volume.kubernetes.io/selected-node";
    private static final String DEFAULT_CLASS_ANNOTATION = "storageclass.kubernetes.io/is-default-class";
    private static final String ANNOTATION_VALUE_YES = "yes";

    /** The index of the pods that are waiting for a PVC. */
    private static final String PVC_INDEX = "waits-for-claims";

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Reconciler start(Cluster cluster) {
        Binder binder = new Binder(cluster);
        return ControllerClient.requeueOnConflict(key -> {
            if (key.namespace() == null) {
                binder.volumes.get(key).ifPresent(binder::syncVolume);
            } else {
                binder.claims.get(key).ifPresent(binder::syncClaim);
            }
            return Result.done();
        });
    }

    private static final class Binder {

        private final Cluster cluster;
        private final ControllerClient controllerClient;
        private final Cache<PersistentVolumeClaim> claims;
        private final Cache<PersistentVolume> volumes;
        private final Cache<StorageClass> storageClasses;
        private final Cache<Pod> pods;

        Binder(Cluster cluster) {
            this.cluster = cluster;
            this.controllerClient = new ControllerClient(cluster.api());
            this.claims = cluster.watchAll(PersistentVolumeClaim.class, claim -> {
                String volume = claim.getSpec().getVolumeName();
                return VolumeMatcher.isEmpty(volume)
                        ? List.of(Key.of(claim))
                        : List.of(Key.of(claim), new Key(null, volume));
            });
            this.volumes = cluster.watch(PersistentVolume.class);
            cluster.watchAll(PersistentVolume.class, this::claimsAffectedBy);
            this.storageClasses = cluster.watchAll(StorageClass.class, any -> unboundClaims());
            this.pods = cluster.indexed(
                    Pod.class,
                    PVC_INDEX,
                    pod -> pendingClaims(pod).map(Key::toString).toList());
            cluster.watchAll(Pod.class, pod -> pendingClaims(pod).toList());
        }

        /** Returns the unbound PVCs, which a change to a StorageClass may allow to bind. */
        private List<Key> unboundClaims() {
            return claims.all().stream()
                    .filter(claim -> !isBound(claim))
                    .map(Key::of)
                    .toList();
        }

        /** A bound PVC is included, so that its PV gets the {@code claimRef} back if someone has replaced the PV. */
        private List<Key> claimsAffectedBy(PersistentVolume volume) {
            String name = volume.getMetadata().getName();
            return claims.all().stream()
                    .filter(claim ->
                            !isBound(claim) || name.equals(claim.getSpec().getVolumeName()))
                    .map(Key::of)
                    .toList();
        }

        /** Returns the PVCs of an unscheduled pod. */
        private static Stream<Key> pendingClaims(Pod pod) {
            return !VolumeMatcher.isEmpty(pod.getSpec().getNodeName())
                    ? Stream.empty()
                    : pod.getSpec().getVolumes().stream()
                            .flatMap(volume -> PodStates.pvcName(pod, volume).stream())
                            .map(name -> new Key(pod.getMetadata().getNamespace(), name));
        }

        private static boolean isBound(PersistentVolumeClaim claim) {
            return claim.getStatus() != null && "Bound".equals(claim.getStatus().getPhase());
        }

        /** Returns whether the PVC has completed binding to the PV that it names. */
        private static boolean isBindCompleted(PersistentVolumeClaim claim) {
            return claim.getMetadata().getAnnotations() != null
                    && claim.getMetadata().getAnnotations().containsKey(BIND_COMPLETED_ANNOTATION);
        }

        /** Updates the PV's phase: available, bound or released. */
        private void syncVolume(PersistentVolume volume) {
            ObjectReference reference = volume.getSpec().getClaimRef();
            String phase = "Available";
            if (reference != null && !VolumeMatcher.isEmpty(reference.getUid())) {
                phase = hasClaim(volume, reference) ? "Bound" : "Released";
            }
            if (volume.getStatus() == null || !phase.equals(volume.getStatus().getPhase())) {
                controllerClient.replaceStatus(new PersistentVolumeBuilder(volume)
                        .editOrNewStatus()
                        .withPhase(phase)
                        .endStatus()
                        .build());
                if (phase.equals("Released")) {
                    warnIfNotReclaimed(volume);
                }
            }
        }

        /** Only a provisioner deletes a volume, and nothing recycles one. */
        private void warnIfNotReclaimed(PersistentVolume volume) {
            String policy = volume.getSpec().getPersistentVolumeReclaimPolicy();
            Map<String, String> annotations = volume.getMetadata().getAnnotations();
            boolean provisioned = annotations != null && annotations.containsKey(PROVISIONED_BY_ANNOTATION);
            if ("Recycle".equals(policy) || ("Delete".equals(policy) && !provisioned)) {
                String message =
                        "spec.persistentVolumeReclaimPolicy=%s is not supported for this volume; delete its data yourself"
                                .formatted(policy);
                cluster.events().from(EVENT_SOURCE).warning(volume, "VolumeFailed" + policy, message);
            }
        }

        /** Releasing a PV can delete its data, so the API server must confirm that a PVC outside the cache is gone. */
        private boolean hasClaim(PersistentVolume volume, ObjectReference reference) {
            Predicate<PersistentVolumeClaim> isOwner = claim -> PvcRules.isReservedFor(volume, claim);
            if (claims.get(new Key(reference.getNamespace(), reference.getName()))
                    .filter(isOwner)
                    .isPresent()) {
                return true;
            }
            boolean released = volume.getStatus() != null
                    && "Released".equals(volume.getStatus().getPhase());
            return !released
                    && !VolumeMatcher.isEmpty(reference.getNamespace())
                    && !VolumeMatcher.isEmpty(reference.getName())
                    && cluster.api()
                            .get(PersistentVolumeClaim.class, reference.getNamespace(), reference.getName())
                            .filter(isOwner)
                            .isPresent();
        }

        private void syncClaim(PersistentVolumeClaim claim) {
            if (claim.getMetadata().getDeletionTimestamp() != null) {
                return;
            }
            String name = claim.getSpec().getVolumeName();
            Optional<PersistentVolume> volume =
                    VolumeMatcher.isEmpty(name) ? findVolumeToBind(claim) : volumes.get(new Key(null, name));
            if (volume.isEmpty()) {
                if (isBound(claim)) {
                    markLost(
                            claim,
                            "ClaimLost",
                            "Bound claim has lost its PersistentVolume. Data on the volume is lost!");
                } else if (VolumeMatcher.isEmpty(name)) {
                    recordPendingReason(claim);
                }
                return;
            }
            Optional<String> mismatch = PvcRules.isReservedFor(volume.get(), claim)
                    ? Optional.empty()
                    : VolumeMatcher.mismatchReason(claim, volume.get());
            boolean isBoundElsewhere =
                    volume.get().getSpec().getClaimRef() != null && !PvcRules.isReservedFor(volume.get(), claim);
            if (isBoundElsewhere && isBindCompleted(claim)) {
                markLost(
                        claim,
                        "ClaimMisbound",
                        "Two claims are bound to the same volume, this one is bound incorrectly");
            } else if (isBoundElsewhere) {
                recordWarning(
                        claim, "FailedBinding", "volume \"%s\" already bound to a different claim.".formatted(name));
            } else if (mismatch.isPresent()) {
                recordWarning(
                        claim,
                        "VolumeMismatch",
                        "Cannot bind to requested volume \"%s\": %s".formatted(name, mismatch.get()));
            } else {
                bind(claim, volume.get());
            }
        }

        /**
         * Returns the PV to bind. Until a node is selected, a {@code WaitForFirstConsumer} PVC gets only a PV that is
         * reserved for it.
         */
        private Optional<PersistentVolume> findVolumeToBind(PersistentVolumeClaim claim) {
            return waitsForFirstConsumer(claim)
                    ? VolumeMatcher.findPrebound(claim, volumes.all())
                    : VolumeMatcher.findBestMatch(claim, volumes.all());
        }

        private boolean waitsForFirstConsumer(PersistentVolumeClaim claim) {
            Map<String, String> annotations = claim.getMetadata().getAnnotations();
            return (annotations == null || !annotations.containsKey(SELECTED_NODE_ANNOTATION))
                    && storageClassOf(claim)
                            .filter(each -> "WaitForFirstConsumer".equals(each.getVolumeBindingMode()))
                            .isPresent();
        }

        private Optional<StorageClass> storageClassOf(PersistentVolumeClaim claim) {
            String name = claim.getSpec().getStorageClassName();
            return VolumeMatcher.isEmpty(name) ? Optional.empty() : storageClasses.get(new Key(null, name));
        }

        /** Binds both objects, in an order that is safe to interrupt at any point. */
        private void bind(PersistentVolumeClaim claim, PersistentVolume volume) {
            ObjectReference reference = volume.getSpec().getClaimRef();
            PersistentVolume reserved = volume;
            if (reference == null || VolumeMatcher.isEmpty(reference.getUid())) {
                PersistentVolumeBuilder change = new PersistentVolumeBuilder(volume)
                        .editSpec()
                        .withNewClaimRef()
                        .withApiVersion("v1")
                        .withKind("PersistentVolumeClaim")
                        .withNamespace(claim.getMetadata().getNamespace())
                        .withName(claim.getMetadata().getName())
                        .withUid(claim.getMetadata().getUid())
                        .withResourceVersion(claim.getMetadata().getResourceVersion())
                        .endClaimRef()
                        .endSpec();
                reserved = controllerClient.replace(
                        reference != null
                                ? change.build()
                                : change.editMetadata()
                                        .addToAnnotations(BOUND_BY_CONTROLLER_ANNOTATION, ANNOTATION_VALUE_YES)
                                        .endMetadata()
                                        .build());
            }
            if (reserved.getStatus() == null
                    || !"Bound".equals(reserved.getStatus().getPhase())) {
                controllerClient.replaceStatus(new PersistentVolumeBuilder(reserved)
                        .editOrNewStatus()
                        .withPhase("Bound")
                        .endStatus()
                        .build());
            }
            completeBinding(claim, reserved);
        }

        private void completeBinding(PersistentVolumeClaim claim, PersistentVolume volume) {
            boolean boundByController = VolumeMatcher.isEmpty(claim.getSpec().getVolumeName());
            PersistentVolumeClaimBuilder change = new PersistentVolumeClaimBuilder(claim)
                    .editMetadata()
                    .addToAnnotations(BIND_COMPLETED_ANNOTATION, ANNOTATION_VALUE_YES)
                    .endMetadata()
                    .editSpec()
                    .withVolumeName(volume.getMetadata().getName())
                    .endSpec();
            PersistentVolumeClaim desired = boundByController
                    ? change.editMetadata()
                            .addToAnnotations(BOUND_BY_CONTROLLER_ANNOTATION, ANNOTATION_VALUE_YES)
                            .endMetadata()
                            .build()
                    : change.build();
            PersistentVolumeClaim bound = desired.equals(claim) ? claim : controllerClient.replace(desired);
            PersistentVolumeClaimStatus status = new PersistentVolumeClaimStatusBuilder(bound.getStatus())
                    .withPhase("Bound")
                    .withAccessModes(volume.getSpec().getAccessModes())
                    .withCapacity(volume.getSpec().getCapacity())
                    .build();
            if (!status.equals(bound.getStatus())) {
                controllerClient.replaceStatus(new PersistentVolumeClaimBuilder(bound)
                        .withStatus(status)
                        .build());
            }
        }

        private void markLost(PersistentVolumeClaim claim, String reason, String message) {
            if ("Lost".equals(claim.getStatus().getPhase())) {
                return;
            }
            recordWarning(claim, reason, message);
            controllerClient.replaceStatus(new PersistentVolumeClaimBuilder(claim)
                    .editStatus()
                    .withPhase("Lost")
                    .endStatus()
                    .build());
        }

        /** Records what an unbound PVC is waiting for. */
        private void recordPendingReason(PersistentVolumeClaim claim) {
            String name = claim.getSpec().getStorageClassName();
            if (name == null) {
                Optional<StorageClass> defaultClass = storageClasses.all().stream()
                        .filter(PersistentVolumeController::isDefaultClass)
                        .max(Comparator.comparing(each -> each.getMetadata().getCreationTimestamp()));
                if (defaultClass.isPresent()) {
                    controllerClient.replace(new PersistentVolumeClaimBuilder(claim)
                            .editSpec()
                            .withStorageClassName(
                                    defaultClass.get().getMetadata().getName())
                            .endSpec()
                            .build());
                    return;
                }
            }
            Optional<StorageClass> storage = storageClassOf(claim);
            if (storage.isEmpty() && name != null && !name.isEmpty()) {
                recordWarning(
                        claim, "ProvisioningFailed", "storageclass.storage.k8s.io \"%s\" not found".formatted(name));
            } else if (storage.isEmpty()) {
                recordEvent(
                        claim,
                        "FailedBinding",
                        "no persistent volumes available for this claim and no storage class is set");
            } else if (waitsForFirstConsumer(claim)) {
                recordWaitForConsumerEvent(claim);
            } else {
                requestExternalProvisioning(claim, storage.get().getProvisioner());
            }
        }

        private void recordWaitForConsumerEvent(PersistentVolumeClaim claim) {
            List<String> waiting = pods.find(PVC_INDEX, Key.of(claim).toString()).stream()
                    .map(pod -> pod.getMetadata().getName())
                    .sorted()
                    .toList();
            switch (waiting.size()) {
                case 0 ->
                    recordEvent(
                            claim, "WaitForFirstConsumer", "waiting for first consumer to be created before binding");
                case 1 ->
                    recordEvent(
                            claim, "WaitForPodScheduled", "waiting for pod " + waiting.getFirst() + " to be scheduled");
                default ->
                    recordEvent(
                            claim,
                            "WaitForPodScheduled",
                            "waiting for pods " + String.join(",", waiting) + " to be scheduled");
            }
        }

        private void requestExternalProvisioning(PersistentVolumeClaim claim, String provisioner) {
            boolean requested = claim.getMetadata().getAnnotations() != null
                    && provisioner.equals(claim.getMetadata().getAnnotations().get(PROVISIONER_ANNOTATION));
            if (!requested) {
                controllerClient.replace(new PersistentVolumeClaimBuilder(claim)
                        .editMetadata()
                        .addToAnnotations(PROVISIONER_ANNOTATION, provisioner)
                        .addToAnnotations(BETA_PROVISIONER_ANNOTATION, provisioner)
                        .endMetadata()
                        .build());
            }
            recordEvent(
                    claim,
                    "ExternalProvisioning",
                    "Waiting for a volume to be created either by the external provisioner '%s' or manually by the system administrator. If volume creation is delayed, please verify that the provisioner is running and correctly registered."
                            .formatted(provisioner));
        }

        private void recordEvent(PersistentVolumeClaim claim, String reason, String message) {
            cluster.events().from(EVENT_SOURCE).normal(claim, reason, message);
        }

        private void recordWarning(PersistentVolumeClaim claim, String reason, String message) {
            cluster.events().from(EVENT_SOURCE).warning(claim, reason, message);
        }
    }

    /** Returns whether this is a default StorageClass. */
    public static boolean isDefaultClass(StorageClass storageClass) {
        return storageClass.getMetadata().getAnnotations() != null
                && "true".equals(storageClass.getMetadata().getAnnotations().get(DEFAULT_CLASS_ANNOTATION));
    }
}
