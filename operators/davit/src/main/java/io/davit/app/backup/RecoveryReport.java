package io.davit.app.backup;

import io.davit.app.cli.ProgressBar;
import io.davit.backup.recovery.Recovery;
import io.davit.backup.recovery.RecoveryPlan;
import io.davit.crds.backup.Restore;
import io.davit.operator.Resources;
import java.io.PrintWriter;
import java.util.List;
import java.util.stream.Stream;

/** Prints the plan, the progress and the result of a recovery. */
final class RecoveryReport implements AutoCloseable {

    private final PrintWriter out;
    private final ProgressBar bar;
    private String lastStep = "";

    RecoveryReport(PrintWriter out, PrintWriter err) {
        this.out = out;
        this.bar = new ProgressBar(err);
    }

    void print(String line) {
        bar.clear();
        out.println(line);
        out.flush();
    }

    void warn(String warning) {
        print("Warning: " + warning);
    }

    void printPlan(RecoveryPlan plan, boolean overwrite) {
        print("  Create the missing objects, and leave existing ones as they are");
        plan.data()
                .forEach((path, state) -> print("  "
                        + switch (state) {
                            case NEW -> "Restore " + path;
                            case EXISTING ->
                                overwrite
                                        ? "Overwrite " + path
                                        : "Keep the data that the cluster has in place of %s, unless you overwrite it"
                                                .formatted(path);
                            case INTERRUPTED -> "Finish overwriting " + path;
                            case RESTORED -> "Keep %s, which is already restored".formatted(path);
                            case UNAVAILABLE ->
                                "Cannot restore %s: %s"
                                        .formatted(
                                                path,
                                                path.isVolume() ? "the run lacks it" : "it has no restore command");
                        }));
        plan.workloads()
                .forEach(workload -> print("  %s and restart %s; suspend its GitOps sync first"
                        .formatted(overwrite ? "Stop" : "To overwrite, stop", Resources.describe(workload))));
    }

    void printProgress(Restore.Status status) {
        String step = status.progress();
        if (step != null && !step.isEmpty() && !step.equals(lastStep)) {
            lastStep = step;
            print(step);
        }
        BackupRestoreCommand.showProgress(bar, status.transfer());
    }

    void printResult(Recovery.Result result) {
        print("");
        List<Restore.Change> changes = result.statuses().stream()
                .flatMap(status -> Stream.ofNullable(status.changes()).flatMap(List::stream))
                .filter(change -> List.of("Failed", "Skipped").contains(change.action()))
                .toList();
        changes.forEach(change -> print("%s %s: %s".formatted(change.action(), change.object(), change.detail())));
        result.statuses().stream()
                .flatMap(status -> Stream.ofNullable(status.warnings()).flatMap(List::stream))
                .distinct()
                .forEach(this::warn);
        print("Objects: " + result.statuses().getFirst().progress());
        result.recovered().forEach(path -> print("Recovered " + path));
        result.notRecovered().forEach(path -> print("Not recovered " + path));
        result.stopped().forEach(workload -> print("Still stopped " + Resources.describe(workload)));
        print(
                result.isComplete()
                        ? "The recovery is complete."
                        : "The recovery is incomplete. Fix the causes and run this command again: --overwrite replaces existing data, and --exclude accepts its absence.");
    }

    @Override
    public void close() {
        bar.close();
    }
}
