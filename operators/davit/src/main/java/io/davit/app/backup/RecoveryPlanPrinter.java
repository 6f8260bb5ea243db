package io.davit.app.backup;

import io.davit.backup.content.DataPath;
import io.davit.backup.content.NameLists;
import io.davit.backup.migration.Migration;
import io.davit.backup.recovery.RecoveryPlan;
import io.davit.backup.recovery.RecoveryRequest;
import io.davit.backup.recovery.RecoveryScope;
import io.davit.backup.restore.Database;
import io.davit.operator.Resources;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.Map;

/** Prints what a recovery will do, and what will not work. For an option, it prints what the option has matched. */
final class RecoveryPlanPrinter {

    private static final int MAX_NAMES_PER_LINE = 10;

    private final RecoveryReport report;
    private final RecoveryScope scope;

    RecoveryPlanPrinter(RecoveryReport report, RecoveryScope scope) {
        this.report = report;
        this.scope = scope;
    }

    /** @param mappings those of the request, {@linkplain RecoveryScope#tryMappings tried} on the run */
    void print(RecoveryPlan plan, Migration mappings) {
        List<HasMetadata> stopping = plan.workloadsToStop();
        plan.overwriting(plan.existingData())
                .workloadsToStop()
                .forEach(workload -> step("%s and restart %s; suspend its GitOps sync first"
                        .formatted(
                                stopping.contains(workload) ? "Stop" : "To overwrite, stop",
                                Resources.describe(workload))));
        step("Create the missing objects, and leave existing ones as they are");
        printOptions(mappings);
        printPrerequisites(plan.awaitedAmong(scope.databases()));
        plan.data().forEach((path, state) -> step(describe(plan, path, state)));
        plan.differingSecrets()
                .forEach(secret -> step(
                        plan.overwritten().contains(secret)
                                ? "Overwrite " + secret
                                : "Keep %s, although it has other values than in the backup, unless you add --overwrite=%1$s"
                                        .formatted(secret)));
        scope.inlineVolumeUsers().forEach(this::printInlineVolumes);
        plan.warnings().forEach(report::warn);
    }

    private void printOptions(Migration mappings) {
        RecoveryRequest request = scope.request();
        request.excluded().forEach(name -> printMatches("Leave out ", "--exclude", name));
        scope.leftOutOfRehearsal()
                .forEach(name -> step("Leave out %s, which could write to production".formatted(name)));
        printMapping("StorageClass", request.storageClassMapping(), mappings.unmatchedStorageClasses());
        printMapping("registry", request.registryMapping(), mappings.unmatchedRegistries());
        request.statusOf().forEach(name -> printMatches("Restore the status of ", "--status-of", name));
        request.reusedPvs()
                .forEach(pv -> printMatches(
                        "Attach the lost cluster's disk of ",
                        "--reuse-pv",
                        pv.equals("*") ? "persistentvolumes" : "persistentvolumes/" + pv));
    }

    private void printMatches(String action, String option, String name) {
        List<String> matches = scope.matches(name);
        if (matches.isEmpty()) {
            report.warn("%s: the run has no %s".formatted(option, name));
        } else {
            step(action + NameLists.abbreviate(matches, MAX_NAMES_PER_LINE));
        }
    }

    private void printMapping(String kind, Map<String, String> mapping, Map<String, String> unmatched) {
        mapping.forEach((from, to) -> {
            if (unmatched.containsKey(from)) {
                report.warn("the %s %s".formatted(kind, unmatched.get(from)));
            } else {
                step("Replace the %s %s with %s".formatted(kind, from, to));
            }
        });
    }

    private void printPrerequisites(List<Database> awaited) {
        scope.startedEarly(awaited).forEach(path -> step("Start %s before the dumps".formatted(path)));
        List<Database> unnamed =
                awaited.stream().filter(Database::lacksPrerequisites).toList();
        if (!awaited.isEmpty() && unnamed.isEmpty()) {
            step("Start the databases, and hold the other workloads until all dumps are in");
        }
        for (Database database : unnamed) {
            List<String> candidates = scope.databases().suggestPrerequisites(database);
            report.warn(
                    "%s names no prerequisites, but its database may need %s, so clients may start before the dump. %s"
                            .formatted(
                                    database.dump(),
                                    database.owners().isEmpty()
                                            ? "other workloads"
                                            : "the operator of "
                                                    + database.owners().getFirst(),
                                    candidates.isEmpty()
                                            ? "The run has no candidate for --prerequisite"
                                            : "Candidates for --prerequisite: "
                                                    + NameLists.abbreviate(candidates, MAX_NAMES_PER_LINE)));
        }
    }

    private void printInlineVolumes(RecoveryScope.InlineVolumeUser user) {
        String volumes = String.join(", ", user.volumes());
        if (user.leftOut()) {
            step("Leave out %s, which would write to %s, unless you add --share-volumes-of %1$s"
                    .formatted(user.workload(), volumes));
        } else {
            report.warn("%s mounts %s, whose files are not backed up, and may be the original's own"
                    .formatted(user.workload(), volumes));
        }
    }

    private String describe(RecoveryPlan plan, DataPath path, RecoveryPlan.State state) {
        return switch (state) {
            case NEW ->
                scope.databases()
                        .find(path)
                        .flatMap(plan::findMissingVolumeOf)
                        .map(volume ->
                                "Cannot restore %s: its database cannot start without %s".formatted(path, volume))
                        .orElse("Restore " + path);
            case EXISTING ->
                plan.overwritten().contains(path.toString())
                        ? "Overwrite " + path
                        : "Keep the data that the cluster has in place of %s, unless you overwrite it".formatted(path);
            case INTERRUPTED -> "Finish overwriting " + path;
            case RESTORED -> "Keep %s, which is already restored".formatted(path);
            case UNAVAILABLE, NOT_BACKED_UP, UNBINDABLE ->
                "Cannot restore %s: %s".formatted(path, RecoveryReport.describeMissing(plan, path, state));
        };
    }

    private void step(String text) {
        report.print("  " + text);
    }
}
