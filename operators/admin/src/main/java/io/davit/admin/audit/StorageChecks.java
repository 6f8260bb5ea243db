package io.davit.admin.audit;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks for storage. */
final class StorageChecks {

    private static final String DEFAULT_CLASS_ANNOTATION = "storageclass.kubernetes.io/is-default-class";

    static final List<Check> CHECKS = List.of(
            new Check("storage-fit", "Storage suited to the workload", StorageChecks::checkWorkloadStorage),
            new Check("storage-classes", "StorageClasses, including a default", StorageChecks::checkStorageClasses),
            new Check("volume-backups", "Backups of volumes", BackupChecks::checkVolumeBackups),
            Check.manual(
                    "storage-performance",
                    "Storage performance was tested",
                    "Have latency and throughput been measured for each StorageClass and for etcd's disks?",
                    "fio --name=trial --directory=DIR --rw=write --fdatasync=1 --bs=4k --size=64m"),
            new Check(
                    "storage-monitoring",
                    "Storage is monitored",
                    cluster -> MonitoringChecks.checkAlerts(
                            cluster, "volumes filling up", "kubelet_volume_stats", "persistentvolume")));

    private StorageChecks() {}

    private static Outcome checkWorkloadStorage(Cluster cluster) {
        Set<String> classes = cluster.listAll(AuditedResource.STORAGE_CLASSES)
                .map(ClusterObject::name)
                .collect(Collectors.toSet());
        Stream<Finding> claims = cluster.listInAuditedNamespaces(AuditedResource.CLAIMS)
                .flatMap(claim -> {
                    String desired = claim.textAt("/spec/storageClassName");
                    String phase = claim.textAt("/status/phase");
                    if (phase.equals("Lost")) {
                        return Stream.of(claim.createFinding("has lost its volume", claim.kubectlCommand("describe")));
                    }
                    return !phase.equals("Bound") && !desired.isEmpty() && !classes.contains(desired)
                            ? Stream.of(claim.createFinding(
                                    "is waiting for StorageClass " + desired + ", which does not exist",
                                    "kubectl get storageclasses"))
                            : Stream.empty();
                });
        Stream<Finding> volumes = cluster.listAll(AuditedResource.VOLUMES)
                .filter(volume -> volume.at("/spec/hostPath").isObject()
                        && cluster.isNamespaceAudited(volume.textAt("/spec/claimRef/namespace")))
                .map(volume -> volume.createFinding(
                        "is a hostPath, whose data is lost with its node", volume.kubectlCommand("describe")));
        return Outcome.of(
                Stream.concat(claims, volumes),
                new Outcome.Manual(
                        "Do the access modes, durability and speed of each volume suit its application?",
                        "kubectl get persistentvolumeclaims -A"));
    }

    private static Outcome checkStorageClasses(Cluster cluster) {
        List<ClusterObject> classes =
                cluster.listAll(AuditedResource.STORAGE_CLASSES).toList();
        List<ClusterObject> defaults = classes.stream()
                .filter(each -> each.at("/metadata/annotations")
                        .path(DEFAULT_CLASS_ANNOTATION)
                        .asString("")
                        .equals("true"))
                .toList();
        if (classes.isEmpty()) {
            return Outcome.failed("there is no StorageClass; install a CSI driver", "kubectl get csidrivers");
        }
        return switch (defaults.size()) {
            case 0 ->
                Outcome.failed(
                        "no StorageClass is the default",
                        classes.getFirst().kubectlCommand("annotate") + " --overwrite " + DEFAULT_CLASS_ANNOTATION
                                + "=true");
            case 1 -> new Outcome.Passed("the default is " + defaults.getFirst().name());
            default ->
                new Outcome.Failed(defaults.stream()
                        .map(each -> each.createFinding(
                                "is one of " + defaults.size() + " default StorageClasses",
                                each.kubectlCommand("annotate") + " " + DEFAULT_CLASS_ANNOTATION + "-"))
                        .toList());
        };
    }
}
