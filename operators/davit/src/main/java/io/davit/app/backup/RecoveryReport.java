package io.davit.app.backup;

import io.davit.app.cli.ProgressBar;
import io.davit.backup.content.DataPath;
import io.davit.backup.content.NameLists;
import io.davit.backup.recovery.Recovery;
import io.davit.backup.recovery.RecoveryPlan;
import io.davit.backup.recovery.RecoveryPlan.State;
import io.davit.backup.recovery.RecoveryResult;
import io.davit.crds.backup.Restore;
import io.davit.crds.backup.Transfer;
import io.davit.operator.Resources;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.io.PrintWriter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Prints the progress and the result of a recovery, with failures first. Thread-safe. */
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

    static String describeMissing(RecoveryPlan plan, DataPath path, State state) {
        return switch (state) {
            case EXISTING -> "the cluster has kept its own data, which an application may have written";
            case UNAVAILABLE -> path.isVolume() ? "the run lacks it" : "it has no restore command";
            case NOT_BACKED_UP -> "the Backup has the PVC but not its data, so the PVC would be empty";
            case UNBINDABLE -> plan.bindingFailures().getOrDefault(path, "");
            case NEW, INTERRUPTED, RESTORED -> "the recovery has not reached it";
        };
    }

    /** Returns whether the cluster would accept all objects. */
    boolean printPreview(Restore.Status preview) {
        printUnrestoredObjects("Would fail", preview);
        return Objects.equals(preview.failed(), 0L);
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
        if (status.completionTime() == null) {
            onStep(Objects.toString(status.progress(), ""));
        }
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

    void printResult(RecoveryResult result) {
        Restore.Status last = result.statuses().getLast();
        RecoveryPlan remaining = result.remaining();
        print("");
        if (last.failure() != null) {
            print("Failed: " + last.failure().message());
        }
        remaining.data().forEach((path, state) -> {
            if (state != State.RESTORED) {
                print("Not recovered %s: %s"
                        .formatted(
                                path,
                                result.dataFailures().getOrDefault(path, describeMissing(remaining, path, state))));
            }
        });
        remaining
                .differingSecrets()
                .forEach(secret -> print("Not recovered %s: the cluster has it with other values".formatted(secret)));
        printUnrestoredObjects("Failed", last);
        result.notReady().forEach((workload, cause) -> print("Not ready %s: %s".formatted(workload, cause)));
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
    }

    /** A status lists the failures first, so what it has no room for is held if anything that it lists is. */
    private void printUnrestoredObjects(String failureVerb, Restore.Status status) {
        int failed = printByCause(failureVerb, status, "Failed");
        int held = printByCause("Held", status, "Held");
        long unlisted = Objects.requireNonNullElse(status.failed(), 0L) - failed - held;
        if (unlisted > 0) {
            print("%s %d more objects".formatted(held > 0 ? "Held" : "Not restored", unlisted));
        }
    }

    /** Prints one line for each cause, and returns the number of changes with that action. */
    private int printByCause(String verb, Restore.Status status, String action) {
        List<Restore.Change> changes = Stream.ofNullable(status.changes())
                .flatMap(List::stream)
                .filter(change -> change.action().equals(action))
                .toList();
        changes.stream()
                .filter(change -> DataPath.parse(change.object()).isEmpty())
                .collect(Collectors.groupingBy(
                        change -> String.valueOf(change.detail()),
                        LinkedHashMap::new,
                        Collectors.mapping(Restore.Change::object, Collectors.toList())))
                .forEach((cause, names) ->
                        print("%s %s: %s".formatted(verb, NameLists.abbreviate(names, MAX_NAMES_PER_LINE), cause)));
        return changes.size();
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

    @Override
    public void close() {
        bar.close();
    }
}
