package io.davit.scheduler.plugin.volumes;

import static java.util.stream.Collectors.toSet;

import io.davit.operator.cache.Key;
import io.davit.scheduler.cluster.ClusterSnapshot;
import io.davit.scheduler.cluster.NodeInfo;
import io.davit.scheduler.cluster.PodInfo;
import io.davit.scheduler.plugin.FilterPlugin;
import io.davit.scheduler.plugin.FilterPlugin.NodeCheck;
import io.davit.scheduler.plugin.FilterPlugin.Reason;
import io.davit.scheduler.predicates.PvcReference;
import io.davit.scheduler.predicates.PvcRules;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.storage.CSINode;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Filters that keep pods off nodes where their volumes cannot be used. */
public final class VolumeFilters {

    /** The topology labels that a node must share with a volume, mapped to their deprecated names. */
    private static final Map<String, String> TOPOLOGY_LABELS = Map.of(
            "topology.kubernetes.io/zone", "failure-domain.beta.kubernetes.io/zone",
            "topology.kubernetes.io/region", "failure-domain.beta.kubernetes.io/region");

    private VolumeFilters() {}

    /** Checks for disks that a node can mount only once, and for {@code ReadWriteOncePod} PVCs. */
    public static NodeCheck volumeRestrictionsFilter(PodInfo pod, ClusterSnapshot cluster) {
        List<Volume> disks = inTreeDiskVolumes(pod);
        Set<String> exclusive = pod.pvcReferences().stream()
                .map(PvcReference::name)
                .filter(name ->
                        cluster.findPvc(pod, name).filter(PvcRules::isExclusive).isPresent())
                .collect(toSet());
        if (disks.isEmpty() && exclusive.isEmpty()) {
            return FilterPlugin.ACCEPT_ALL_NODES;
        }
        long inUse = exclusive.isEmpty()
                ? 0
                : cluster.nodes().stream()
                        .mapToLong(node -> countPodsUsing(node, pod, exclusive))
                        .sum();
        return node -> {
            if (!disks.isEmpty()
                    && node.pods().stream()
                            .flatMap(other -> inTreeDiskVolumes(other).stream())
                            .anyMatch(other -> disks.stream().anyMatch(disk -> isVolumeConflict(disk, other)))) {
                return Reason.resolvableByPreemption("node(s) had no available disk");
            }
            long usersOnOtherNodes = inUse - (inUse == 0 ? 0 : countPodsUsing(node.original(), pod, exclusive));
            return inUse > 0 && usersOnOtherNodes + countPodsUsing(node, pod, exclusive) > 0
                    ? Reason.resolvableByPreemption(
                            "node(s) unavailable due to PersistentVolumeClaim with ReadWriteOncePod access mode"
                                    + " already in-use by another pod")
                    : List.of();
        };
    }

    private static long countPodsUsing(NodeInfo node, PodInfo pod, Set<String> claims) {
        return node.pods().stream()
                .filter(other -> other.namespace().equals(pod.namespace()))
                .filter(other ->
                        other.pvcReferences().stream().anyMatch(pvcReference -> claims.contains(pvcReference.name())))
                .count();
    }

    private static List<Volume> inTreeDiskVolumes(PodInfo pod) {
        return pod.pod().getSpec().getVolumes().stream()
                .filter(volume -> volume.getGcePersistentDisk() != null
                        || volume.getAwsElasticBlockStore() != null
                        || volume.getIscsi() != null
                        || volume.getRbd() != null)
                .toList();
    }

    /** Returns whether both volumes use the same disk and are not both read-only. */
    private static boolean isVolumeConflict(Volume one, Volume other) {
        if (one.getGcePersistentDisk() != null && other.getGcePersistentDisk() != null) {
            return one.getGcePersistentDisk()
                            .getPdName()
                            .equals(other.getGcePersistentDisk().getPdName())
                    && isAnyWritable(
                            one.getGcePersistentDisk().getReadOnly(),
                            other.getGcePersistentDisk().getReadOnly());
        }
        if (one.getAwsElasticBlockStore() != null && other.getAwsElasticBlockStore() != null) {
            return one.getAwsElasticBlockStore()
                    .getVolumeID()
                    .equals(other.getAwsElasticBlockStore().getVolumeID());
        }
        if (one.getIscsi() != null && other.getIscsi() != null) {
            return one.getIscsi().getIqn().equals(other.getIscsi().getIqn())
                    && isAnyWritable(
                            one.getIscsi().getReadOnly(), other.getIscsi().getReadOnly());
        }
        return one.getRbd() != null
                && other.getRbd() != null
                && one.getRbd().getMonitors().stream().anyMatch(other.getRbd().getMonitors()::contains)
                && Objects.equals(one.getRbd().getPool(), other.getRbd().getPool())
                && one.getRbd().getImage().equals(other.getRbd().getImage())
                && isAnyWritable(one.getRbd().getReadOnly(), other.getRbd().getReadOnly());
    }

    private static boolean isAnyWritable(@Nullable Boolean... readOnly) {
        return !Arrays.stream(readOnly).allMatch(Boolean.TRUE::equals);
    }

    /** A volume, identified by its CSI driver and handle. */
    private record AttachedVolume(String driver, String handle) {}

    /** Checks the CSI drivers' limits on attached volumes per node. */
    public static NodeCheck nodeVolumeLimitsFilter(PodInfo pod, ClusterSnapshot cluster) {
        Set<AttachedVolume> desired = attachedVolumes(pod, cluster).collect(toSet());
        if (desired.isEmpty()) {
            return FilterPlugin.ACCEPT_ALL_NODES;
        }
        return node -> {
            Map<String, Integer> limits = attachLimitsByDriver(node, cluster);
            if (limits.isEmpty()) {
                return List.of();
            }
            Set<AttachedVolume> all = new HashSet<>(desired);
            node.pods().stream()
                    .flatMap(other -> attachedVolumes(other, cluster))
                    .forEach(all::add);
            Map<String, Integer> counts = new HashMap<>();
            all.forEach(each -> counts.merge(each.driver(), 1, Integer::sum));
            return desired.stream()
                            .map(AttachedVolume::driver)
                            .anyMatch(driver ->
                                    counts.getOrDefault(driver, 0) > limits.getOrDefault(driver, Integer.MAX_VALUE))
                    ? Reason.resolvableByPreemption("node(s) exceed max volume count")
                    : List.of();
        };
    }

    private static Map<String, Integer> attachLimitsByDriver(NodeInfo node, ClusterSnapshot cluster) {
        Map<String, Integer> limits = new HashMap<>();
        Optional<CSINode> attached = cluster.listers().csiNodes().get(new Key(null, node.name()));
        attached.map(CSINode::getSpec).stream()
                .flatMap(spec -> spec.getDrivers().stream())
                .filter(driver -> driver.getAllocatable() != null
                        && driver.getAllocatable().getCount() != null)
                .forEach(driver ->
                        limits.put(driver.getName(), driver.getAllocatable().getCount()));
        return limits;
    }

    private static Stream<AttachedVolume> attachedVolumes(PodInfo pod, ClusterSnapshot cluster) {
        return pod.pvcReferences().stream()
                .flatMap(pvcReference -> cluster.findPvc(pod, pvcReference.name()).stream())
                .flatMap(pvc -> toAttachedVolume(pvc, cluster).stream());
    }

    private static Optional<AttachedVolume> toAttachedVolume(PersistentVolumeClaim pvc, ClusterSnapshot cluster) {
        if (PvcMatcher.isBound(pvc)) {
            return cluster.findVolume(pvc.getSpec().getVolumeName())
                    .map(volume -> volume.getSpec().getCsi())
                    .map(csi -> new AttachedVolume(csi.getDriver(), csi.getVolumeHandle()));
        }
        return cluster.findStorageClass(pvc)
                .map(storage ->
                        new AttachedVolume(storage.getProvisioner(), Key.of(pvc).toString()));
    }

    /** Checks that the node is in the zone and region of the pod's volumes. */
    public static NodeCheck volumeZoneFilter(PodInfo pod, ClusterSnapshot cluster) {
        List<PersistentVolume> volumes = pod.pvcReferences().stream()
                .flatMap(pvcReference -> cluster.findPvc(pod, pvcReference.name()).stream())
                .filter(PvcMatcher::isBound)
                .flatMap(pvc -> cluster.findVolume(pvc.getSpec().getVolumeName()).stream())
                .toList();
        if (volumes.isEmpty()) {
            return FilterPlugin.ACCEPT_ALL_NODES;
        }
        return node -> {
            for (Map.Entry<String, String> label : TOPOLOGY_LABELS.entrySet()) {
                String nodeValue = topologyValue(node.labels(), label);
                for (PersistentVolume volume : volumes) {
                    Map<String, String> labels =
                            Objects.requireNonNullElse(volume.getMetadata().getLabels(), Map.of());
                    String existing = topologyValue(labels, label);
                    if (existing != null
                            && hasTopologyLabels(node)
                            && (nodeValue == null
                                    || !List.of(existing.split("__")).contains(nodeValue))) {
                        return Reason.unresolvable("node(s) had no available volume zone");
                    }
                }
            }
            return List.of();
        };
    }

    private static @Nullable String topologyValue(Map<String, String> labels, Map.Entry<String, String> label) {
        String value = labels.get(label.getKey());
        return value != null ? value : labels.get(label.getValue());
    }

    /** Returns whether the node has zone or region labels. Nodes without them pass the check. */
    private static boolean hasTopologyLabels(NodeInfo node) {
        return TOPOLOGY_LABELS.entrySet().stream().anyMatch(label -> topologyValue(node.labels(), label) != null);
    }
}
