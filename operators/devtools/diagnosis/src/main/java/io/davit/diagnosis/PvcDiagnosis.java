package io.davit.diagnosis;

import static java.util.stream.Collectors.joining;

import io.davit.controllers.volumes.PersistentVolumeController;
import io.davit.operator.runtime.api.ObjectSource;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.storage.StorageClass;
import java.util.List;
import java.util.Optional;

/** Explains why a PVC is not bound. */
final class PvcDiagnosis {

    private static final String NO_PROVISIONER = "kubernetes.io/no-provisioner";

    private PvcDiagnosis() {}

    /** Returns the cause, or empty if the PVC is bound. */
    static Optional<String> findCause(PersistentVolumeClaim claim, ObjectSource cluster) {
        String phase = claim.getStatus() == null ? null : claim.getStatus().getPhase();
        if ("Bound".equals(phase)) {
            return Optional.empty();
        }
        if ("Lost".equals(phase)) {
            return Optional.of("its volume " + claim.getSpec().getVolumeName() + " is gone");
        }
        List<StorageClass> classes = cluster.list(StorageClass.class);
        String name = claim.getSpec().getStorageClassName();
        if (name == null) {
            return Optional.of("it specifies no storage class, and "
                    + (classes.stream().anyMatch(PersistentVolumeController::isDefaultClass)
                            ? "the default one has not been set yet"
                            : "none is the default"));
        }
        if (name.isEmpty()) {
            return Optional.of("it needs a statically provisioned volume, and none matches");
        }
        return Optional.of(classes.stream()
                .filter(each -> each.getMetadata().getName().equals(name))
                .findFirst()
                .map(PvcDiagnosis::pendingReason)
                .orElseGet(() -> "there is no storage class " + name + describeClasses(classes)));
    }

    /** Returns whether the PVC only waits for its pod to be scheduled. */
    static boolean waitsForFirstConsumer(PersistentVolumeClaim claim, ObjectSource cluster) {
        return claim.getSpec().getVolumeName() == null
                && cluster.list(StorageClass.class).stream()
                        .anyMatch(each -> each.getMetadata()
                                        .getName()
                                        .equals(claim.getSpec().getStorageClassName())
                                && "WaitForFirstConsumer".equals(each.getVolumeBindingMode()));
    }

    private static String pendingReason(StorageClass storageClass) {
        if (NO_PROVISIONER.equals(storageClass.getProvisioner())) {
            return "its storage class has no provisioner: create a matching PersistentVolume";
        }
        return "WaitForFirstConsumer".equals(storageClass.getVolumeBindingMode())
                ? "%s provisions its volume when a pod that uses it is scheduled"
                        .formatted(storageClass.getProvisioner())
                : "the provisioner %s has not provisioned its volume: is it running?"
                        .formatted(storageClass.getProvisioner());
    }

    private static String describeClasses(List<StorageClass> classes) {
        return classes.isEmpty()
                ? ""
                : ", only "
                        + classes.stream()
                                .map(each -> each.getMetadata().getName())
                                .collect(joining(", "));
    }
}
