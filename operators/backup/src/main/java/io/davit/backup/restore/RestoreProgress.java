package io.davit.backup.restore;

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
import org.jspecify.annotations.Nullable;

/** Counts the outcomes of a restore and reports progress periodically. */
final class RestoreProgress {

    static final int MAX_LISTED_CHANGES = 100;
    private static final long REPORT_INTERVAL_NANOS = Duration.ofSeconds(1).toNanos();

    private final String run;
    private long total;
    private final int maxListedChanges;
    private final Consumer<Restore.Status> listener;
    private final Map<Outcome, Long> counts = new EnumMap<>(Outcome.class);
    private final Map<Outcome, List<Change>> changes = new EnumMap<>(Outcome.class);
    private final Map<Outcome, Long> objectCounts = new EnumMap<>(Outcome.class);
    private final Set<String> warnings = new LinkedHashSet<>();
    private boolean warningsTruncated;
    private @Nullable Transfer transfer;
    private String progress = "";
    private long lastReportTime = System.nanoTime();

    /** The outcome for an object, in descending order of importance. */
    enum Outcome {
        Failed,
        /** Application data was restored. */
        Restored,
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
    RestoreProgress(String run, long total, int maxListedChanges, Consumer<Restore.Status> listener) {
        this.maxListedChanges = maxListedChanges;
        this.run = run;
        this.total = total;
        this.listener = listener;
    }

    synchronized void beginStep(String step) {
        progress = step;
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
    synchronized void addUnplanned(ObjectPath object, Outcome outcome, String detail) {
        total++;
        recordOutcome(object, outcome, detail, List.of());
    }

    /** Counts an object that is part of the total. */
    synchronized void recordOutcome(PlannedAction planned, Outcome outcome, String detail) {
        boolean written = outcome == Outcome.Created || outcome == Outcome.Updated || outcome == Outcome.Recreated;
        if (written) {
            planned.migration().warnings().forEach(warning -> warn(planned.targetPath(), warning));
        }
        recordOutcome(
                planned.targetPath(),
                outcome,
                detail,
                written || outcome == Outcome.Failed ? planned.migration().fields() : List.of());
    }

    private void recordOutcome(ObjectPath object, Outcome outcome, String detail, List<String> fields) {
        objectCounts.merge(outcome, 1L, Long::sum);
        recordOutcome(object.toString(), outcome, detail, fields);
    }

    /** Counts a result that is not part of the total, such as that of application data. */
    synchronized void recordOutcome(String object, Outcome outcome, String detail) {
        recordOutcome(object, outcome, detail, List.of());
    }

    private void recordOutcome(String object, Outcome outcome, String detail, List<String> fields) {
        counts.merge(outcome, 1L, Long::sum);
        List<Change> same = changes.computeIfAbsent(outcome, any -> new ArrayList<>());
        Change change =
                new Change(object, action(outcome), detail.isEmpty() ? null : detail, fields.isEmpty() ? null : fields);
        if (!hasNoDetails(change) && same.size() == maxListedChanges) {
            same.stream().filter(RestoreProgress::hasNoDetails).findFirst().ifPresent(same::remove);
        }
        if ((outcome != Outcome.Kept || !detail.isEmpty()) && same.size() < maxListedChanges) {
            same.add(change);
        }
        if (System.nanoTime() - lastReportTime > REPORT_INTERVAL_NANOS) {
            report();
        }
    }

    private static boolean hasNoDetails(Change change) {
        return change.detail() == null && change.fields() == null;
    }

    private static String action(Outcome outcome) {
        return (outcome == Outcome.Omitted || outcome == Outcome.Kept ? Outcome.Skipped : outcome).name();
    }

    private void report() {
        lastReportTime = System.nanoTime();
        listener.accept(status());
    }

    private long count(Outcome... outcomes) {
        return sum(counts, outcomes);
    }

    private static long sum(Map<Outcome, Long> counts, Outcome... outcomes) {
        long sum = 0;
        for (Outcome each : outcomes) {
            sum += counts.getOrDefault(each, 0L);
        }
        return sum;
    }

    synchronized Restore.Status status() {
        List<Change> first = changes.entrySet().stream()
                .sorted(Map.Entry.comparingByKey())
                .flatMap(each -> each.getValue().stream()
                        .sorted(Comparator.comparing(RestoreProgress::hasNoDetails)
                                .thenComparing(Change::object)))
                .limit(maxListedChanges)
                .toList();
        return new Restore.Status(
                        progress,
                        run,
                        total,
                        count(Outcome.Created),
                        count(Outcome.Updated, Outcome.Recreated),
                        count(Outcome.Kept, Outcome.Skipped, Outcome.Omitted),
                        count(Outcome.Failed),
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
        long restored = sum(objectCounts, Outcome.Created, Outcome.Updated, Outcome.Recreated, Outcome.Kept);
        parts.add("%s %d of %d objects"
                .formatted(dryRun ? "would restore" : "restored", restored, total - count(Outcome.Omitted)));
        BiConsumer<Long, String> part = (count, description) -> {
            if (count > 0) {
                parts.add(count + " " + description);
            }
        };
        part.accept(count(Outcome.Kept), "of them unchanged");
        part.accept(count(Outcome.Skipped), "skipped");
        part.accept(count(Outcome.Omitted), "not to be restored");
        part.accept(count(Outcome.Failed), "failed");
        part.accept(
                (long) warnings.size(),
                warnings.size() == 1 ? "warning" : warningsTruncated ? "warnings and more" : "warnings");
        progress = String.join(", ", parts);
        return status();
    }
}
