package io.davit.backup.restore;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Set;

/** Identifies finished and terminating objects, which would run again if they were restored. */
final class FinishedObjects {

    private static final Set<String> TERMINAL_PHASES = Set.of("Succeeded", "Failed");
    private static final Set<String> TERMINAL_CONDITIONS =
            Set.of("Complete", "Failed", "SuccessCriteriaMet", "FailureTarget");
    private static final String FINISHED_REASON = "it had finished, and would run again";

    /** The sources of snapshots that are taken when their object is created. */
    private static final Set<String> DYNAMIC_SNAPSHOT_SOURCES =
            Set.of("persistentVolumeClaimName", "volumeHandle", "selector", "volumeHandles");

    private FinishedObjects() {}

    /** Returns the reason to skip the object; empty if it is restored. */
    static String skipReason(String resource, JsonNode backedUp) {
        if (!backedUp.path("metadata").path("deletionTimestamp").isMissingNode()) {
            return "it was being deleted";
        }
        return switch (resource) {
            case "pods" -> {
                for (JsonNode owner : backedUp.path("metadata").path("ownerReferences")) {
                    if (owner.path("kind").asText().equals("Job")) {
                        yield "its Job recreates it";
                    }
                }
                boolean finished = TERMINAL_PHASES.contains(
                        backedUp.path("status").path("phase").asText());
                yield finished ? FINISHED_REASON : "";
            }
            case "jobs.batch" -> {
                for (JsonNode condition : backedUp.path("status").path("conditions")) {
                    if (TERMINAL_CONDITIONS.contains(condition.path("type").asText())
                            && condition.path("status").asText().equals("True")) {
                        yield FINISHED_REASON;
                    }
                }
                yield "";
            }
            // Even if it was still running, it has probably finished since.
            case "restores.davit.io",
                    "backupruns.davit.io",
                    "backuprundeletions.davit.io",
                    "etcdrestores.davit.io",
                    "etcdsnapshots.davit.io" -> "it runs once, and would run again";
            case "volumesnapshots.snapshot.storage.k8s.io",
                    "volumesnapshotcontents.snapshot.storage.k8s.io",
                    "volumegroupsnapshots.groupsnapshot.storage.k8s.io",
                    "volumegroupsnapshotcontents.groupsnapshot.storage.k8s.io" ->
                DYNAMIC_SNAPSHOT_SOURCES.stream().anyMatch(backedUp.at("/spec/source")::has)
                        ? "it would take a new snapshot under the old name"
                        : "";
            case "storedruns.davit.io" -> "the operator lists the runs of its location";
            case "pipelineruns.tekton.dev", "taskruns.tekton.dev" -> skipReasonIfSet(backedUp, "completionTime");
            case "backups.velero.io", "restores.velero.io" -> skipReasonIfSet(backedUp, "completionTimestamp");
            case "workflows.argoproj.io" -> skipReasonIfSet(backedUp, "finishedAt");
            case "persistentvolumes" ->
                VolumeBinding.isReleased(backedUp) && !VolumeBinding.isRetained(backedUp)
                        ? "it was being reclaimed"
                        : "";
            default -> "";
        };
    }

    private static String skipReasonIfSet(JsonNode backedUp, String statusField) {
        return backedUp.path("status").hasNonNull(statusField) ? FINISHED_REASON : "";
    }
}
