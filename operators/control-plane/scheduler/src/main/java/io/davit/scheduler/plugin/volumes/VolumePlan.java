package io.davit.scheduler.plugin.volumes;

import io.davit.operator.cache.Key;
import io.davit.operator.client.LabelSelectors;
import io.davit.scheduler.cluster.ClusterSnapshot;
import io.davit.scheduler.cluster.NodeInfo;
import io.davit.scheduler.plugin.FilterPlugin.Reason;
import io.davit.scheduler.predicates.NodeMatcher;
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
 * @param claimsToProvision the PVCs that need dynamic provisioning
 * @param problems why the node is not feasible; empty if it is
 * @see <a href="https://kubernetes.io/docs/concepts/storage/storage-classes/#volume-binding-mode">Volume binding
 *     mode</a>
 */
public record VolumePlan(List<Match> matches, List<PersistentVolumeClaim> claimsToProvision, List<Reason> problems) {

    public static final VolumePlan EMPTY = new VolumePlan(List.of(), List.of(), List.of());

    private static final String NO_MATCHING_VOLUME = "node(s) didn't find available persistent volumes to bind";
    private static final String NOT_ENOUGH_STORAGE = "node(s) did not have enough free storage";

    /** The provisioner name of a class with statically provisioned volumes. */
    private static final String NO_PROVISIONER = "kubernetes.io/no-provisioner";

    /** Returns whether all PVCs are bound. */
    public boolean isFullyBound() {
        return matches.isEmpty() && claimsToProvision.isEmpty();
    }

    record Match(PersistentVolumeClaim claim, PersistentVolume volume) {}

    /** Returns the volumes that could satisfy any of the PVCs on any node, smallest first. */
    public static List<PersistentVolume> candidateVolumes(List<PersistentVolumeClaim> claims, ClusterSnapshot cluster) {
        return claims.isEmpty()
                ? List.of()
                : cluster.listers().volumes().all().stream()
                        .filter(volume -> claims.stream().anyMatch(claim -> canBind(claim, volume)))
                        .sorted(Comparator.comparing(volume ->
                                PvcMatcher.storageSize(volume.getSpec().getCapacity())))
                        .toList();
    }

    private static boolean canBind(PersistentVolumeClaim claim, PersistentVolume volume) {
        return PvcMatcher.isReservedFor(volume, claim) || PvcMatcher.isAvailableFor(volume, claim);
    }

    public static VolumePlan forNode(
            NodeInfo node,
            List<PersistentVolumeClaim> claims,
            List<PersistentVolume> candidates,
            ClusterSnapshot cluster) {
        List<PersistentVolume> left = new ArrayList<>(candidates);
        left.removeIf(volume -> !isReachable(volume, node));
        List<Match> matches = new ArrayList<>();
        List<PersistentVolumeClaim> toProvision = new ArrayList<>();
        for (PersistentVolumeClaim claim : claims.stream()
                .sorted(Comparator.comparing(PvcMatcher::storageSize))
                .toList()) {
            String selected = PvcMatcher.annotation(claim, PvcMatcher.SELECTED_NODE);
            Optional<PersistentVolume> volume = selected == null ? findMatchingVolume(claim, left) : Optional.empty();
            if (volume.isPresent()) {
                matches.add(new Match(claim, volume.get()));
                left.remove(volume.get());
                continue;
            }
            String problem = selected != null && !selected.equals(node.name())
                    ? NO_MATCHING_VOLUME
                    : provisioningError(claim, node, cluster);
            if (!problem.isEmpty()) {
                return new VolumePlan(List.of(), List.of(), Reason.unresolvable(problem));
            }
            toProvision.add(claim);
        }
        return new VolumePlan(matches, toProvision, List.of());
    }

    /** Returns the volume reserved for the PVC, or otherwise the first suitable one. */
    private static Optional<PersistentVolume> findMatchingVolume(
            PersistentVolumeClaim claim, List<PersistentVolume> volumes) {
        return volumes.stream()
                .filter(volume -> PvcMatcher.isReservedFor(volume, claim))
                .findFirst()
                .or(() -> volumes.stream()
                        .filter(volume -> PvcMatcher.isAvailableFor(volume, claim))
                        .findFirst());
    }

    /** Returns whether the node can access the volume. */
    static boolean isReachable(PersistentVolume volume, NodeInfo node) {
        return volume.getSpec().getNodeAffinity() == null
                || volume.getSpec().getNodeAffinity().getRequired() == null
                || volume.getSpec().getNodeAffinity().getRequired().getNodeSelectorTerms().stream()
                        .anyMatch(term -> NodeMatcher.matches(term, node.node()));
    }

    /** Returns why no volume can be provisioned for the PVC, or an empty string if one can. */
    private static String provisioningError(PersistentVolumeClaim claim, NodeInfo node, ClusterSnapshot cluster) {
        StorageClass storage = cluster.storageClass(claim).orElse(null);
        if (storage == null
                || storage.getProvisioner().isEmpty()
                || storage.getProvisioner().equals(NO_PROVISIONER)
                || !(storage.getAllowedTopologies().isEmpty()
                        || storage.getAllowedTopologies().stream().anyMatch(term -> matches(term, node)))) {
            return NO_MATCHING_VOLUME;
        }
        boolean counted = cluster.listers()
                .csiDrivers()
                .get(new Key(null, storage.getProvisioner()))
                .map(CSIDriver::getSpec)
                .filter(driver -> Boolean.TRUE.equals(driver.getStorageCapacity()))
                .isPresent();
        return !counted || hasCapacity(claim, storage, node, cluster) ? "" : NOT_ENOUGH_STORAGE;
    }

    private static boolean hasCapacity(
            PersistentVolumeClaim claim, StorageClass storage, NodeInfo node, ClusterSnapshot cluster) {
        return cluster.listers().storageCapacities().all().stream()
                .filter(each -> storage.getMetadata().getName().equals(each.getStorageClassName()))
                .filter(each -> LabelSelectors.matches(each.getNodeTopology(), node.labels()))
                .flatMap(
                        each -> Optional.ofNullable(each.getMaximumVolumeSize())
                                .or(() -> Optional.ofNullable(each.getCapacity()))
                                .stream())
                .anyMatch(size -> size.getNumericalAmount().compareTo(PvcMatcher.storageSize(claim)) >= 0);
    }

    private static boolean matches(TopologySelectorTerm term, NodeInfo node) {
        return term.getMatchLabelExpressions().stream()
                .allMatch(each -> each.getValues().contains(node.label(each.getKey())));
    }
}
