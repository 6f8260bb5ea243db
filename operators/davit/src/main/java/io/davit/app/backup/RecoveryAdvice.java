package io.davit.app.backup;

import io.davit.backup.content.DataPath;
import io.davit.backup.recovery.RecoveryPlan;
import io.davit.backup.recovery.RecoveryResult;
import io.davit.backup.recovery.RecoveryScope;
import io.davit.backup.restore.Database;
import java.util.List;

/** The last line of a dry run or an attempt. A command that erases anything names it, and is valid for one plan. */
final class RecoveryAdvice {

    private final RecoveryScope scope;
    private final RecoveryCommands commands;

    RecoveryAdvice(RecoveryScope scope, RecoveryCommands commands) {
        this.scope = scope;
        this.commands = commands;
    }

    /** @param accepted whether the cluster would accept all objects */
    String afterDryRun(RecoveryPlan plan, boolean accepted) {
        if (plan.awaitedAmong(scope.databases()).stream().anyMatch(Database::lacksPrerequisites)) {
            return "Nothing was changed. Name what the databases need in order to start, such as their operator, or none:%n%s"
                    .formatted(commands.toReview(plan, "--prerequisite", "NAME"));
        }
        return "%s%n%s"
                .formatted(
                        accepted && plan.leavesNothingMissing()
                                ? "Nothing was changed. To carry out this plan on this cluster, run:"
                                : "Nothing was changed, and the recovery would be incomplete. Fix the causes above, or leave those parts out with --exclude. To carry out this plan anyway, run:",
                        commands.toApprove(plan));
    }

    String afterAttempt(RecoveryResult result) {
        if (!result.isComplete()) {
            return "The recovery is incomplete. Next, " + nextStep(result);
        }
        return "The recovery is complete. Next, check the applications, and "
                + (scope.request().rehearsal()
                        ? "delete this cluster and its disks."
                        : "resume the GitOps sync and the backups.");
    }

    private String nextStep(RecoveryResult result) {
        RecoveryPlan remaining = result.remaining();
        List<String> missing = remaining.in(RecoveryPlan.State.NOT_BACKED_UP, RecoveryPlan.State.UNAVAILABLE).stream()
                .map(DataPath::toString)
                .toList();
        if (!missing.isEmpty()) {
            return "recover a Backup or a run that has %s, or go on without that: %s"
                    .formatted(
                            String.join(", ", missing),
                            commands.toReview(remaining, "--exclude", String.join(",", missing)));
        }
        if (!remaining.existingData().isEmpty()) {
            return "%sreview a plan with --exclude for what you want to keep, or erase what the cluster has in place of %s: %s"
                    .formatted(
                            result.dataFailures().isEmpty() ? "" : "fix the causes above. Then ",
                            String.join(", ", remaining.existingData()),
                            commands.toApprove(remaining.overwriting(remaining.existingData())));
        }
        if (!remaining.differingSecrets().isEmpty()) {
            return "review a plan with --exclude to keep the new values, or restore the old values of %s and then restart their pods: %s"
                    .formatted(
                            String.join(", ", remaining.differingSecrets()),
                            commands.toApprove(remaining.overwriting(remaining.differingSecrets())));
        }
        return "fix the causes above, or leave those objects out with --exclude, and review what remains: "
                + commands.toReview(remaining);
    }
}
