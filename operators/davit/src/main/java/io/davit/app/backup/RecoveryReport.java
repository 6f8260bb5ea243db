package io.davit.app.backup;

import io.davit.app.cli.ProgressBar;
import io.davit.backup.content.DataPath;
import io.davit.backup.recovery.Recovery;
import io.davit.backup.recovery.RecoveryPlan;
import io.davit.backup.recovery.RecoveryPlan.State;
import io.davit.backup.recovery.RecoveryResult;
import io.davit.crds.backup.Restore;
import io.davit.crds.backup.Transfer;
import io.davit.operator.Resources;
import io.davit.repository.run.RunId;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.io.PrintWriter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Prints the plan, the progress and the result of a recovery: failures first, and the next step last. Thread-safe. */
final class RecoveryReport implements Recovery.Listener, AutoCloseable {

    private static final int MAX_NAMES_PER_LINE = 3;

    private final PrintWriter out;
    private final ProgressBar bar;
    private String lastStep = "";
    private long lastBytesDone;
    private boolean ended;

    RecoveryReport(PrintWriter out, PrintWriter err) {
        this.out = out;
        this.bar = new ProgressBar(err);
    }

    synchronized void print(String line) {
        if (!ended) {
            bar.clear();
            out.println(line);
            out.flush();
        }
    }

    /** Prints a line, and nothing after it. */
    synchronized void printLast(String line) {
        print(line);
        ended = true;
    }

    void warn(String warning) {
        print("Warning: " + warning);
    }

    void printPlan(RecoveryPlan plan, boolean overwrite) {
        List<HasMetadata> stopping = plan.workloadsToStop(overwrite);
        plan.workloadsToStop(true)
                .forEach(workload -> print("  %s and restart %s; suspend its GitOps sync first"
                        .formatted(
                                stopping.contains(workload) ? "Stop" : "To overwrite, stop",
                                Resources.describe(workload))));
        print("  Create the missing objects, and leave existing ones as they are");
        plan.request().excluded().forEach(excluded -> print("  Leave out " + excluded));
        printMapping("StorageClass", plan.request().storageClassMapping());
        printMapping("registry", plan.request().registryMapping());
        plan.request().statusOf().forEach(resource -> print("  Restore the status of " + resource));
        plan.request().reusedPvs().forEach(pv -> print("  Attach the lost cluster's disk of PV " + pv));
        plan.data().forEach((path, state) -> print("  " + describePlanned(path, state, overwrite)));
        plan.differingSecrets()
                .forEach(secret ->
                        print("  Keep %s, although it has other values than in the backup".formatted(secret)));
        plan.warnings().forEach(this::warn);
    }

    private void printMapping(String kind, Map<String, String> mapping) {
        mapping.forEach((from, to) -> print("  Replace the %s %s with %s".formatted(kind, from, to)));
    }

    private static String describePlanned(DataPath path, State state, boolean overwrite) {
        return switch (state) {
            case NEW -> "Restore " + path;
            case EXISTING ->
                overwrite
                        ? "Overwrite " + path
                        : "Keep the data that the cluster has in place of %s, unless you overwrite it".formatted(path);
            case INTERRUPTED -> "Finish overwriting " + path;
            case RESTORED -> "Keep %s, which is already restored".formatted(path);
            case UNAVAILABLE, NOT_BACKED_UP -> "Cannot restore %s: %s".formatted(path, describeMissing(path, state));
        };
    }

    private static String describeMissing(DataPath path, State state) {
        return switch (state) {
            case EXISTING -> "the cluster has kept its own data, which an application may have written";
            case UNAVAILABLE -> path.isVolume() ? "the run lacks it" : "it has no restore command";
            case NOT_BACKED_UP -> "the Backup has the PVC but not its data, so the PVC would be empty";
            case NEW, INTERRUPTED, RESTORED -> "the recovery has not reached it";
        };
    }

    /** Returns whether the cluster would accept all objects. */
    boolean printDryRun(Restore.Status preview) {
        boolean accepted = Objects.equals(preview.failed(), 0L);
        printFailedObjects("Would fail", preview);

        print(
                accepted
                        ? "Nothing was changed. To recover, run this command without --dry-run."
                        : "Nothing was changed, and the recovery would be incomplete. Fix the causes, or leave those objects out with --exclude or --namespace.");
        return accepted;
    }

    @Override
    public synchronized void onStep(String step) {
        if (!step.isEmpty() && !step.equals(lastStep)) {
            lastStep = step;
            print(step);
        }
    }

    /** Shows the bar only while data moves. At other times, the step says what the recovery is waiting for. */
    @Override
    public synchronized void onStatus(Restore.Status status) {
        onStep(Objects.toString(status.progress(), ""));
        Transfer transfer = status.transfer();
        if (transfer == null || transfer.bytesDone() == lastBytesDone || ended) {
            return;
        }
        lastBytesDone = transfer.bytesDone();
        if (lastBytesDone == 0 || Objects.equals(transfer.totalBytes(), lastBytesDone)) {
            bar.clear();
        } else {
            BackupRestoreCommand.showProgress(bar, transfer);
        }
    }

    void printLeftovers(List<HasMetadata> stopped, List<String> others) {
        stopped.forEach(workload -> print("Still stopped " + Resources.describe(workload)));
        others.forEach(this::print);
    }

    void printResult(RecoveryResult result, RunId run) {
        Restore.Status last = result.statuses().getLast();
        RecoveryPlan remaining = result.remaining();
        print("");
        if (last.failure() != null) {
            print("Failed: " + last.failure().message());
        }
        remaining.data().forEach((path, state) -> {
            if (state != State.RESTORED) {
                print("Not recovered %s: %s"
                        .formatted(path, result.dataFailures().getOrDefault(path, describeMissing(path, state))));
            }
        });
        remaining
                .differingSecrets()
                .forEach(secret -> print("Not recovered %s: the cluster has it with other values".formatted(secret)));
        printFailedObjects("Failed", last);
        result.runningTooEarly()
                .forEach(workload -> print("Running without its data %s: something else has scaled it up"
                        .formatted(Resources.describe(workload))));
        printLeftovers(result.stopped(), List.of());
        result.statuses().stream()
                .flatMap(status -> Stream.ofNullable(status.warnings()).flatMap(List::stream))
                .distinct()
                .forEach(this::warn);
        remaining.in(State.RESTORED).forEach(path -> print("Recovered " + path));
        printObjectCounts(result.statuses());
        print(
                result.isComplete()
                        ? "The recovery is complete. Next, check the applications, and resume the GitOps sync and the backups."
                        : "The recovery is incomplete. " + nextStep(result, run));
    }

    /** Prints one line for each cause. */
    private void printFailedObjects(String verb, Restore.Status status) {
        List<Restore.Change> failed = Stream.ofNullable(status.changes())
                .flatMap(List::stream)
                .filter(change -> change.action().equals("Failed"))
                .toList();
        failed.stream()
                .filter(change -> DataPath.parse(change.object()).isEmpty())
                .collect(Collectors.groupingBy(
                        change -> String.valueOf(change.detail()),
                        LinkedHashMap::new,
                        Collectors.mapping(Restore.Change::object, Collectors.toList())))
                .forEach((cause, names) -> print("%s %s: %s".formatted(verb, abbreviate(names), cause)));
        long unlisted = Objects.requireNonNullElse(status.failed(), 0L) - failed.size();
        if (unlisted > 0) {
            print("%s %d more objects".formatted(verb, unlisted));
        }
    }

    private static String abbreviate(List<String> names) {
        return names.size() <= MAX_NAMES_PER_LINE
                ? String.join(", ", names)
                : "%s and %d more"
                        .formatted(
                                String.join(", ", names.subList(0, MAX_NAMES_PER_LINE)),
                                names.size() - MAX_NAMES_PER_LINE);
    }

    /** The last Restore counts what the earlier ones have written as skipped. */
    private void printObjectCounts(List<Restore.Status> statuses) {
        Function<Restore.Status, Long> written = status ->
                Objects.requireNonNullElse(status.created(), 0L) + Objects.requireNonNullElse(status.updated(), 0L);
        long created = statuses.stream().mapToLong(written::apply).sum();
        long skipped = Objects.requireNonNullElse(statuses.getLast().skipped(), 0L)
                - (created - written.apply(statuses.getLast()));
        print("Objects: %d created, %d skipped because they exist or are never restored"
                .formatted(created, Math.max(0, skipped)));
    }

    private static String nextStep(RecoveryResult result, RunId run) {
        RecoveryPlan remaining = result.remaining();
        List<DataPath> missing = remaining.in(State.NOT_BACKED_UP, State.UNAVAILABLE);
        List<DataPath> kept = remaining.in(State.EXISTING);
        if (!missing.isEmpty()) {
            return "Next, recover a Backup or a run that has %s, or go on without it: run this command again with --exclude %1$s"
                    .formatted(missing.getFirst());
        }
        if (!kept.isEmpty()) {
            return "Next, %srun this command again: with --overwrite to erase what the cluster has in place of %s, or with --exclude %2$s to keep it."
                    .formatted(result.dataFailures().isEmpty() ? "" : "fix the causes above and ", kept.getFirst());
        }
        if (!remaining.differingSecrets().isEmpty()) {
            return "Next, keep the new values with --exclude %s, or restore the old ones, restart their pods and run this command again. With your location options: davit backup restore %s %s --object %1$s --conflicts Update"
                    .formatted(remaining.differingSecrets().getFirst(), run.series(), run.name());
        }
        return "Next, fix the causes above, or leave those objects out with --exclude, and run this command again.";
    }

    @Override
    public void close() {
        bar.close();
    }
}
