package io.davit.admin.audit;

import io.davit.backup.capture.NamespacePatterns;
import io.davit.model.json.Json;
import io.davit.model.selector.LabelSelector;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Checks for backup and recovery. Davit and Velero schedules both count, unless suspended. */
final class BackupChecks {

    private static final String EXPLAIN_BACKUP_SOURCES_COMMAND = "kubectl explain backups.davit.io.spec.sources";

    static final List<Check> CHECKS = List.of(
            new Check("etcd-backup", "etcd is backed up regularly", BackupChecks::checkEtcdBackup),
            new Check("data-backup", "Application data is backed up", BackupChecks::checkDataBackups),
            new Check("restore-tested", "A restore has been tested", BackupChecks::checkRestoreTests),
            Check.manual(
                    "recovery-plan",
                    "A written recovery plan",
                    "Is there a recovery plan, stored outside the cluster, that says who restores what and where the keys are?",
                    "davit backup list"),
            new Check("state-export", "Cluster state is exported", BackupChecks::checkClusterStateBackup));

    private BackupChecks() {}

    private static Outcome checkEtcdBackup(Cluster cluster) {
        Optional<ClusterObject> schedule = activeSchedules(cluster, AuditedResource.ETCD_SCHEDULES)
                .findFirst()
                .or(() -> activeSchedules(cluster, AuditedResource.CRON_JOBS)
                        .filter(BackupChecks::backsUpEtcd)
                        .findFirst());
        if (schedule.isPresent()) {
            return new Outcome.Passed("found " + schedule.get().displayName());
        }
        return cluster.isServed(AuditedResource.ETCD_SCHEDULES)
                        || !ControlPlane.componentPods(cluster, "etcd").isEmpty()
                ? Outcome.failed(
                        "no EtcdSnapshotSchedule or CronJob takes snapshots of etcd",
                        "kubectl explain etcdsnapshotschedules.spec")
                : new Outcome.Manual(
                        "etcd runs outside the cluster. Are snapshots taken on a schedule?",
                        "etcdctl snapshot save FILE");
    }

    private static boolean backsUpEtcd(ClusterObject cronJob) {
        String pod = cronJob.at("/spec/jobTemplate/spec/template/spec").toString();
        return pod.contains("etcdctl") && pod.contains("snapshot") && pod.contains("save");
    }

    private static Outcome checkDataBackups(Cluster cluster) {
        return Outcome.of(
                Workload.listReplicated(cluster)
                        .filter(each ->
                                !each.object().at("/spec/volumeClaimTemplates").isEmpty())
                        .filter(each -> !hasDataBackup(cluster, each))
                        .map(each -> each.object()
                                .createFinding(
                                        "no scheduled backup covers its volumes or dumps its data",
                                        EXPLAIN_BACKUP_SOURCES_COMMAND)),
                "every StatefulSet with volumes has a scheduled backup");
    }

    private static boolean hasDataBackup(Cluster cluster, Workload statefulSet) {
        String namespace = statefulSet.object().namespace();
        Map<String, String> labels =
                ClusterObject.toStringMap(statefulSet.template().at("/metadata/labels"));
        Predicate<JsonNode> claimed =
                volume -> isPvcOf(statefulSet, volume.path("claimName").asString(""));
        return scheduledSources(cluster, "command", namespace)
                        .anyMatch(command -> !command.has("podSelector")
                                || LabelSelector.of(command.path("podSelector")).matches(labels))
                || scheduledSources(cluster, "volume", namespace).anyMatch(claimed)
                || cluster.listAll(AuditedResource.CLAIMS)
                        .anyMatch(claim -> claim.namespace().equals(namespace)
                                && isPvcOf(statefulSet, claim.name())
                                && isSelectedByScheduledBackup(cluster, claim))
                || veleroBacksUpVolumes(cluster, namespace);
    }

    private static boolean isPvcOf(Workload statefulSet, String pvcName) {
        return statefulSet
                .object()
                .elementsAt("/spec/volumeClaimTemplates")
                .anyMatch(template -> pvcName.startsWith(template.at("/metadata/name")
                                .asString("") + "-" + statefulSet.object().name() + "-"));
    }

    /** Returns whether a scheduled Backup finds the PVC in its namespaces. */
    private static boolean isSelectedByScheduledBackup(Cluster cluster, ClusterObject pvc) {
        return !"true"
                        .equals(ClusterObject.toStringMap(pvc.at("/metadata/annotations"))
                                .get("davit.io/exclude-volume-data"))
                && activeSchedules(cluster, AuditedResource.BACKUPS)
                        .anyMatch(backup -> sources(backup)
                                .anyMatch(source -> includesVolumes(source)
                                        && matchesSelector(source.path("selector"), pvc)
                                        && matchesSelector(source.at("/volumes/selector"), pvc)
                                        && coversNamespace(cluster, source, backup.namespace(), pvc.namespace())));
    }

    /** Returns all sources, including the {@code source} shorthand. */
    private static Stream<JsonNode> sources(ClusterObject backup) {
        ObjectNode shorthand = Json.object();
        shorthand.putArray("namespaces").add(backup.textAt("/spec/source"));
        return Stream.concat(Stream.of(shorthand), backup.elementsAt("/spec/sources"));
    }

    private static boolean includesVolumes(JsonNode source) {
        JsonNode resources = source.path("resources");
        return source.has("volumes")
                || (!source.has("volume")
                        && !source.has("command")
                        && (resources.isEmpty() || ClusterObject.containsAny(resources, "persistentvolumeclaims"))
                        && !ClusterObject.containsAny(
                                source.path("excludedResources"), "persistentvolumeclaims", "volumes"));
    }

    private static boolean coversNamespace(Cluster cluster, JsonNode source, String backupNamespace, String namespace) {
        JsonNode names = source.path("namespaces");
        JsonNode selector = source.path("namespaceSelector");
        boolean named = names.isEmpty()
                ? selector.isObject() || namespace.equals(backupNamespace)
                : matchesAnyGlob(names, namespace);
        return (named || source.path("cluster").asBoolean(false))
                && !matchesAnyGlob(source.path("excludedNamespaces"), namespace)
                && (!selector.isObject()
                        || cluster.listAll(AuditedResource.NAMESPACES)
                                .anyMatch(each -> each.name().equals(namespace) && matchesSelector(selector, each)));
    }

    private static boolean matchesAnyGlob(JsonNode globs, String namespace) {
        return NamespacePatterns.matcher(
                        globs.valueStream().map(glob -> glob.asString("")).toList())
                .test(namespace);
    }

    private static boolean matchesSelector(JsonNode selector, ClusterObject object) {
        return !selector.isObject() || LabelSelector.of(selector).matches(object.labels());
    }

    static Outcome checkVolumeBackups(Cluster cluster) {
        return Outcome.of(
                cluster.listInAuditedNamespaces(AuditedResource.CLAIMS)
                        .filter(claim -> !veleroBacksUpVolumes(cluster, claim.namespace())
                                && !isSelectedByScheduledBackup(cluster, claim))
                        .filter(claim -> scheduledSources(cluster, "volume", claim.namespace())
                                .noneMatch(volume ->
                                        volume.path("claimName").asString("").equals(claim.name())))
                        .map(claim -> claim.createFinding(
                                "no scheduled backup covers it", EXPLAIN_BACKUP_SOURCES_COMMAND + ".volume")),
                "every PVC has a scheduled backup");
    }

    private static Outcome checkRestoreTests(Cluster cluster) {
        Optional<ClusterObject> successfulRestore = Stream.of(
                        cluster.listAll(AuditedResource.RESTORES)
                                .filter(restore -> !restore.at("/spec/dryRun").asBoolean(false)
                                        && restore.findCondition("Ready", "True")
                                                .isPresent()),
                        cluster.listAll(AuditedResource.VELERO_RESTORES)
                                .filter(restore ->
                                        restore.textAt("/status/phase").equals("Completed")))
                .flatMap(Function.identity())
                .findFirst();
        return Outcome.of(
                Stream.of(AuditedResource.BACKUPS, AuditedResource.ETCD_SCHEDULES)
                        .flatMap(resource -> activeSchedules(cluster, resource))
                        .filter(each -> each.textAt("/status/lastVerifiedTime").isEmpty())
                        .map(each -> each.createFinding(
                                "none of its backups has been verified",
                                each.resource() == AuditedResource.BACKUPS
                                        ? "davit backup now " + each.name() + each.namespaceFlag()
                                        : each.kubectlCommand("describe"))),
                successfulRestore
                        .<Outcome>map(restore -> new Outcome.Passed(restore.displayName() + " succeeded"))
                        .orElse(new Outcome.Manual(
                                "No restore is recorded in the cluster. When was a backup last restored and the result tested?",
                                "davit backup restore NAME --map NAMESPACE=TRIAL_NAMESPACE")));
    }

    private static Outcome checkClusterStateBackup(Cluster cluster) {
        return activeSchedules(cluster, AuditedResource.BACKUPS)
                .filter(backup -> backup.elementsAt("/spec/sources")
                        .anyMatch(source -> source.path("cluster").asBoolean(false)))
                .findFirst()
                .or(() -> activeSchedules(cluster, AuditedResource.VELERO_SCHEDULES)
                        .filter(each -> includesNamespace(each, "*"))
                        .findFirst())
                .<Outcome>map(object -> new Outcome.Passed("found " + object.displayName()))
                .orElseGet(() -> AddOn.GITOPS.passIfRunning(
                        cluster,
                        Outcome.failed(
                                "no scheduled backup covers all cluster objects, and no GitOps controller is running",
                                EXPLAIN_BACKUP_SOURCES_COMMAND + ".cluster")));
    }

    private static Stream<ClusterObject> activeSchedules(Cluster cluster, AuditedResource resource) {
        return cluster.listAll(resource)
                .filter(each -> !each.textAt("/spec/schedule").isEmpty())
                .filter(each -> !each.at("/spec/suspend").asBoolean(false)
                        && !each.at("/spec/paused").asBoolean(false));
    }

    /** Returns the sources of the given type in the scheduled Backups that cover a namespace. */
    private static Stream<JsonNode> scheduledSources(Cluster cluster, String type, String namespace) {
        return activeSchedules(cluster, AuditedResource.BACKUPS)
                .flatMap(backup -> backup.elementsAt("/spec/sources")
                        .filter(source -> source.has(type))
                        .map(source -> source.path(type))
                        .filter(source -> source.path("namespace")
                                .asString(backup.namespace())
                                .equals(namespace)));
    }

    private static boolean veleroBacksUpVolumes(Cluster cluster, String namespace) {
        return activeSchedules(cluster, AuditedResource.VELERO_SCHEDULES)
                .filter(each -> each.at("/spec/template/snapshotVolumes").asBoolean(true)
                        || each.at("/spec/template/defaultVolumesToFsBackup").asBoolean(false))
                .anyMatch(each -> includesNamespace(each, namespace));
    }

    private static boolean includesNamespace(ClusterObject schedule, String namespace) {
        JsonNode included = schedule.at("/spec/template/includedNamespaces");
        return (included.isEmpty() || ClusterObject.containsAny(included, "*", namespace))
                && !ClusterObject.containsAny(schedule.at("/spec/template/excludedNamespaces"), namespace);
    }
}
