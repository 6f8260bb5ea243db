package io.davit.scheduler.plugin.volumes;

import io.davit.operator.cache.Key;
import io.davit.operator.client.LabelSelectors;
import io.davit.scheduler.cluster.ClusterSnapshot;
import io.davit.scheduler.cluster.NodeInfo;
import io.davit.scheduler.plugin.FilterPlugin.Reason;
import io.davit.scheduler.predicates.PvcRules;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.TopologySelectorTerm;
import io.fabric8.kubernetes.api.model.storage.CSIDriver;
import io.fabric8.kubernetes.api.model.storage.StorageClass;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * How a pod's {@code WaitForFirstConsumer} PVCs would be bound on a node.
 *
 * @param matches the PVCs that existing volumes would satisfy
 * @param pvcsToProvision the PVCs that need dynamic provisioning
 * @param rejectionReasons why the node is not feasible; empty if it is
 * @see <a href="https://kubernetes.io/docs/concepts/storage/storage-classes/#volume-binding-mode">Volume binding
 *     mode</a>
 */
public record VolumePlan(
        List<VolumeMatch> matches, List<PersistentVolumeClaim> pvcsToProvision, List<Reason> rejectionReasons) {

    public static final VolumePlan EMPTY = new VolumePlan(List.of(), List.of(), List.of());

    private static final String NO_MATCHING_VOLUME_REASON = "node(s) didn't find available persistent volumes to bind";
    private static final String NOT_ENOUGH_STORAGE_REASON = "node(s) did not have enough free storage";

    /** The provisioner name of a class with statically provisioned volumes. */
    private static final String NO_PROVISIONER = "kubernetes.io/no-provisioner";

    /** Returns whether all PVCs are bound. */
    public boolean isFullyBound() {
        return matches.isEmpty() && pvcsToProvision.isEmpty();
    }

    record VolumeMatch(PersistentVolumeClaim pvc, PersistentVolume volume) {}

    /** Returns the volumes that could satisfy any of the PVCs on any node, smallest first. */
    public static List<PersistentVolume> candidateVolumes(List<PersistentVolumeClaim> pvcs, ClusterSnapshot cluster) {
        return pvcs.isEmpty()
                ? List.of()
                : cluster.listers().volumes().all().stream()
                        .filter(volume -> pvcs.stream().anyMatch(pvc -> canBind(pvc, volume)))
                        .sorted(Comparator.comparing(volume ->
                                PvcMatcher.storageSize(volume.getSpec().getCapacity())))
                        .toList();
    }

    private static boolean canBind(PersistentVolumeClaim pvc, PersistentVolume volume) {
        return PvcRules.isReservedFor(volume, pvc) || PvcMatcher.isAvailableFor(volume, pvc);
    }

    public static VolumePlan forNode(
            NodeInfo node,
            List<PersistentVolumeClaim> pvcs,
            List<PersistentVolume> candidates,
            ClusterSnapshot cluster) {
        List<PersistentVolume> left = new ArrayList<>(candidates);
        left.removeIf(volume -> !PvcRules.matchesNodeAffinity(volume, node.node()));
        List<VolumeMatch> matches = new ArrayList<>();
        List<PersistentVolumeClaim> toProvision = new ArrayList<>();
        for (PersistentVolumeClaim pvc : pvcs.stream()
                .sorted(Comparator.comparing(PvcMatcher::storageSize))
                .toList()) {
            String selected = PvcMatcher.annotation(pvc, PvcMatcher.SELECTED_NODE_ANNOTATION);
            Optional<PersistentVolume> volume = selected == null ? findMatchingVolume(pvc, left) : Optional.empty();
            if (volume.isPresent()) {
                matches.add(new VolumeMatch(pvc, volume.get()));
                left.remove(volume.get());
                continue;
            }
            String problem = selected != null && !selected.equals(node.name())
                    ? NO_MATCHING_VOLUME_REASON
                    : provisioningError(pvc, node, cluster);
            if (!problem.isEmpty()) {
                return new VolumePlan(List.of(), List.of(), Reason.unresolvable(problem));
            }
            toProvision.add(pvc);
        }
        return new VolumePlan(matches, toProvision, List.of());
    }

    /** Returns the volume reserved for the PVC, or otherwise the first suitable one. */
    private static Optional<PersistentVolume> findMatchingVolume(
            PersistentVolumeClaim pvc, List<PersistentVolume> volumes) {
        return volumes.stream()
                .filter(volume -> PvcRules.isReservedFor(volume, pvc))
                .findFirst()
                .or(() -> volumes.stream()
                        .filter(volume -> PvcMatcher.isAvailableFor(volume, pvc))
                        .findFirst());
    }

    /** Returns why no volume can be provisioned for the PVC, or an empty string if one can. */
    private static String provisioningError(PersistentVolumeClaim pvc, NodeInfo node, ClusterSnapshot cluster) {
        StorageClass storageClass = cluster.findStorageClass(pvc).orElse(null);
        if (storageClass == null
                || storageClass.getProvisioner().isEmpty()
                || storageClass.getProvisioner().equals(NO_PROVISIONER)
                || !(storageClass.getAllowedTopologies().isEmpty()
                        || storageClass.getAllowedTopologies().stream().anyMatch(term -> matches(term, node)))) {
            return NO_MATCHING_VOLUME_REASON;
        }
        boolean tracksCapacity = cluster.listers()
                .csiDrivers()
                .get(new Key(null, storageClass.getProvisioner()))
                .map(CSIDriver::getSpec)
                .filter(driver -> Boolean.TRUE.equals(driver.getStorageCapacity()))
                .isPresent();
        return !tracksCapacity || hasCapacity(pvc, storageClass, node, cluster) ? "" : NOT_ENOUGH_STORAGE_REASON;
    }

    private static boolean hasCapacity(
            PersistentVolumeClaim pvc, StorageClass storageClass, NodeInfo node, ClusterSnapshot cluster) {
        return cluster.listers().storageCapacities().all().stream()
                .filter(each -> storageClass.getMetadata().getName().equals(each.getStorageClassName()))
                .filter(each -> LabelSelectors.matches(each.getNodeTopology(), node.labels()))
                .flatMap(
                        each -> Optional.ofNullable(each.getMaximumVolumeSize())
                                .or(() -> Optional.ofNullable(each.getCapacity()))
                                .stream())
                .anyMatch(size -> size.getNumericalAmount().compareTo(PvcMatcher.storageSize(pvc)) >= 0);
    }

    private static boolean matches(TopologySelectorTerm term, NodeInfo node) {
        return term.getMatchLabelExpressions().stream()
                .allMatch(each -> each.getValues().contains(node.label(each.getKey())));
    }
}
