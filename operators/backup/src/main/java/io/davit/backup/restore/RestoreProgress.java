package io.davit.backup.restore;

import io.davit.backup.content.DataPath;
import io.davit.backup.content.ObjectPath;
import io.davit.crds.backup.Restore;
import io.davit.crds.backup.Restore.Change;
import io.davit.crds.backup.Transfer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Counts the outcomes of a restore and reports progress periodically. */
final class RestoreProgress {

    static final int MAX_LISTED_CHANGES = 100;
    private static final long REPORT_INTERVAL_NANOS = Duration.ofSeconds(1).toNanos();

    private final String runName;
    private long totalObjectCount;
    private final int maxListedChanges;
    private final Consumer<Restore.Status> statusListener;
    private final Map<Outcome, Long> countsByOutcome = new EnumMap<>(Outcome.class);
    private final Map<Outcome, List<Change>> changesByOutcome = new EnumMap<>(Outcome.class);
    private final Map<Outcome, Long> objectCountsByOutcome = new EnumMap<>(Outcome.class);
    private final Set<String> warnings = new LinkedHashSet<>();

    /** Always listed, and reported at once: they are the only record that keeps a dump from being restored twice. */
    private final List<Change> restoredDumps = new ArrayList<>();

    private boolean warningsTruncated;
    private @Nullable Transfer transfer;
    private String progressMessage = "";
    private long lastReportNanos = System.nanoTime();

    /** The outcome for an object, in descending order of importance. */
    enum Outcome {
        Failed,
        /** Application data was restored. */
        Restored,
        /** The object must wait for data that is not back. */
        Held,
        Recreated,
        Updated,
        Skipped,
        /** The object is never restored. The status lists it as skipped. */
        Omitted,
        Created,
        /** The object already matched the backup. The status does not list it. */
        Kept
    }

    /** @param maxListedChanges the maximum number of changes in the status */
    RestoreProgress(
            String runName, long totalObjectCount, int maxListedChanges, Consumer<Restore.Status> statusListener) {
        this.maxListedChanges = maxListedChanges;
        this.runName = runName;
        this.totalObjectCount = totalObjectCount;
        this.statusListener = statusListener;
    }

    synchronized void beginStep(String step) {
        progressMessage = step;
        report();
    }

    synchronized void recordTransfer(Transfer current) {
        transfer = current;
        report();
    }

    synchronized void warn(String warning) {
        if (warnings.size() < MAX_LISTED_CHANGES) {
            warnings.add(warning);
        } else {
            warningsTruncated |= !warnings.contains(warning);
        }
    }

    void warn(ObjectPath object, String warning) {
        warn(object + ": " + warning);
    }

    /** Counts an object that is not in the backup. */
    synchronized void recordUnplannedOutcome(ObjectPath object, Outcome outcome, String detail) {
        totalObjectCount++;
        recordOutcome(object, outcome, detail, List.of());
    }

    /** Counts an object that is part of the total. */
    synchronized void recordOutcome(PlannedAction planned, Outcome outcome, String detail) {
        boolean written = outcome == Outcome.Created || outcome == Outcome.Updated || outcome == Outcome.Recreated;
        if (written) {
            planned.migrationChanges().warnings().forEach(warning -> warn(planned.targetPath(), warning));
        }
        recordOutcome(
                planned.targetPath(),
                outcome,
                detail,
                written || outcome == Outcome.Failed
                        ? planned.migrationChanges().fields()
                        : List.of());
    }

    private void recordOutcome(ObjectPath object, Outcome outcome, String detail, List<String> fields) {
        objectCountsByOutcome.merge(outcome, 1L, Long::sum);
        recordOutcome(object.toString(), outcome, detail, fields);
    }

    /** Counts a result that is not part of the total, such as that of application data. */
    synchronized void recordOutcome(String object, Outcome outcome, String detail) {
        recordOutcome(object, outcome, detail, List.of());
    }

    private void recordOutcome(String object, Outcome outcome, String detail, List<String> fields) {
        countsByOutcome.merge(outcome, 1L, Long::sum);
        List<Change> same = changesByOutcome.computeIfAbsent(outcome, ignored -> new ArrayList<>());
        Change change = new Change(
                object, actionName(outcome), detail.isEmpty() ? null : detail, fields.isEmpty() ? null : fields);
        if (outcome == Outcome.Restored && object.startsWith(DataPath.COMMANDS_KIND + "/")) {
            restoredDumps.add(change);
            report();
            return;
        }
        if (!hasNoDetails(change) && same.size() == maxListedChanges) {
            same.stream().filter(RestoreProgress::hasNoDetails).findFirst().ifPresent(same::remove);
        }
        if ((outcome != Outcome.Kept || !detail.isEmpty()) && same.size() < maxListedChanges) {
            same.add(change);
        }
        if (System.nanoTime() - lastReportNanos > REPORT_INTERVAL_NANOS) {
            report();
        }
    }

    private static boolean hasNoDetails(Change change) {
        return change.detail() == null && change.fields() == null;
    }

    private static String actionName(Outcome outcome) {
        return (outcome == Outcome.Omitted || outcome == Outcome.Kept ? Outcome.Skipped : outcome).name();
    }

    private void report() {
        lastReportNanos = System.nanoTime();
        statusListener.accept(status());
    }

    private long count(Outcome... outcomes) {
        return sum(countsByOutcome, outcomes);
    }

    private static long sum(Map<Outcome, Long> countsByOutcome, Outcome... outcomes) {
        long sum = 0;
        for (Outcome each : outcomes) {
            sum += countsByOutcome.getOrDefault(each, 0L);
        }
        return sum;
    }

    synchronized Restore.Status status() {
        List<Change> first = changesByOutcome.entrySet().stream()
                .sorted(Map.Entry.comparingByKey())
                .flatMap(each -> each.getValue().stream()
                        .sorted(Comparator.comparing(RestoreProgress::hasNoDetails)
                                .thenComparing(Change::object)))
                .limit(Math.max(1, maxListedChanges - restoredDumps.size()))
                .collect(Collectors.toCollection(ArrayList::new));
        first.addAll((int) Math.min(count(Outcome.Failed), first.size()), restoredDumps);
        return new Restore.Status(
                        progressMessage,
                        runName,
                        totalObjectCount,
                        count(Outcome.Created),
                        count(Outcome.Updated, Outcome.Recreated),
                        count(Outcome.Kept, Outcome.Skipped, Outcome.Omitted),
                        count(Outcome.Failed, Outcome.Held),
                        first)
                .withWarnings(List.copyOf(warnings))
                .withTransfer(transfer);
    }

    /**
     * Returns the final status. An object that already matched the backup counts as restored; one that is never
     * restored is not counted.
     */
    synchronized Restore.Status finish(boolean dryRun) {
        List<String> parts = new ArrayList<>();
        long restored = sum(objectCountsByOutcome, Outcome.Created, Outcome.Updated, Outcome.Recreated, Outcome.Kept);
        parts.add("%s %d of %d objects"
                .formatted(dryRun ? "would restore" : "restored", restored, totalObjectCount - count(Outcome.Omitted)));
        BiConsumer<Long, String> part = (count, description) -> {
            if (count > 0) {
                parts.add(count + " " + description);
            }
        };
        part.accept(count(Outcome.Kept), "of them unchanged");
        part.accept(count(Outcome.Skipped), "skipped");
        part.accept(count(Outcome.Omitted), "not to be restored");
        part.accept(count(Outcome.Held), "held");
        part.accept(count(Outcome.Failed), "failed");
        part.accept(
                (long) warnings.size(),
                warnings.size() == 1 ? "warning" : warningsTruncated ? "warnings and more" : "warnings");
        progressMessage = String.join(", ", parts);
        return status();
    }
}
