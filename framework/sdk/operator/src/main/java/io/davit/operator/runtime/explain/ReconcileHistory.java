package io.davit.operator.runtime.explain;

import io.davit.operator.cache.Key;
import io.davit.operator.runtime.explain.Explanation.Action;
import io.davit.operator.runtime.explain.ResourceReport.Reconcile;
import io.davit.operator.runtime.status.Problem;
import io.davit.operator.runtime.status.Problem.Severity;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.function.Function;

/**
 * The last reconciliations of an operator's resources that wrote or failed, within a fixed memory budget. It is
 * thread-safe, and an idle reconciliation neither locks nor allocates.
 *
 * <p>Failing resources and the others share the budget, so a rollout to all resources does not evict the history of the
 * few that fail.
 */
public final class ReconcileHistory {

    static final int MAX_RECONCILES_PER_RESOURCE = 8;

    private static final int DEFAULT_BUDGET_BYTES = 512 << 10;
    private static final int MAX_LINES = 10;
    private static final int MAX_LINE_LENGTH = 400;

    /** Estimates for the headers of the objects and the references to them. */
    private static final int ENTRY_OVERHEAD_BYTES = 200;

    private static final int STRING_OVERHEAD_BYTES = 48;

    private record Entry(String uid, List<Reconcile> reconciles, int bytes) {}

    /** Entries by resource, starting with the one that has been unchanged for longest. */
    private static final class Group {
        private final SequencedMap<String, Entry> entries = new LinkedHashMap<>();
        private long bytes;

        void add(String key, Entry entry) {
            entries.put(key, entry);
            bytes += entry.bytes();
        }

        void remove(String key) {
            if (entries.remove(key) instanceof Entry removed) {
                bytes -= removed.bytes();
            }
        }
    }

    private final int budgetBytes;
    private final Group failing = new Group();
    private final Group others = new Group();

    ReconcileHistory() {
        this(DEFAULT_BUDGET_BYTES);
    }

    ReconcileHistory(int budgetBytes) {
        this.budgetBytes = budgetBytes;
    }

    /** Records a reconciliation, unless it has only read and waited. */
    public void add(HasMetadata resource, Instant at, String trigger, List<Action> actions, List<Problem> problems) {
        boolean failed = !problems.isEmpty() && problems.stream().anyMatch(each -> each.severity() != Severity.WAITING);
        if (failed || !actions.isEmpty()) {
            add(
                    Key.of(resource).toString(),
                    resource.getMetadata().getUid(),
                    new Reconcile(
                            at.truncatedTo(ChronoUnit.SECONDS).toString(),
                            1,
                            abbreviate(trigger),
                            toLines(actions, Action::describe),
                            toLines(problems, each -> each.reason() + ": " + each)),
                    failed ? failing : others);
        }
    }

    private synchronized void add(String key, String uid, Reconcile next, Group group) {
        List<Reconcile> reconciles = append(find(key, uid), next);
        remove(key);
        int bytes = ENTRY_OVERHEAD_BYTES + sizeOf(key) + sizeOf(uid);
        for (Reconcile each : reconciles) {
            bytes += sizeOf(each);
        }
        group.add(key, new Entry(uid, reconciles, bytes));
        while (failing.bytes + others.bytes > budgetBytes) {
            Group larger = failing.bytes > others.bytes ? failing : others;
            larger.remove(larger.entries.firstEntry().getKey());
        }
    }

    /** Returns the reconciliations of this instance of the resource, oldest first. */
    public synchronized List<Reconcile> find(String key, String uid) {
        Entry entry = failing.entries.getOrDefault(key, others.entries.get(key));
        return entry != null && entry.uid().equals(uid) ? entry.reconciles() : List.of();
    }

    synchronized void remove(String key) {
        failing.remove(key);
        others.remove(key);
    }

    /** Merges repetitions, so that the retries of a failure do not push out the write that caused it. */
    private static List<Reconcile> append(List<Reconcile> earlier, Reconcile next) {
        List<Reconcile> all = new ArrayList<>(earlier);
        int repetitions = !all.isEmpty()
                        && all.getLast().actions().equals(next.actions())
                        && all.getLast().problems().equals(next.problems())
                ? all.removeLast().count()
                : 0;
        all.add(new Reconcile(next.at(), repetitions + 1, next.trigger(), next.actions(), next.problems()));
        if (all.size() > MAX_RECONCILES_PER_RESOURCE) {
            // Failures whose messages vary cannot be merged. They replace each other, and leave the writes.
            List<Reconcile> failures =
                    all.stream().filter(each -> each.actions().isEmpty()).toList();
            all.remove(failures.size() > MAX_RECONCILES_PER_RESOURCE / 2 ? failures.getFirst() : all.getFirst());
        }
        return List.copyOf(all);
    }

    private static <T> List<String> toLines(List<T> items, Function<T, String> format) {
        List<String> lines = new ArrayList<>();
        for (T item : items.subList(0, Math.min(items.size(), MAX_LINES))) {
            lines.add(abbreviate(format.apply(item)));
        }
        if (items.size() > MAX_LINES) {
            lines.add("and " + (items.size() - MAX_LINES) + " more");
        }
        return List.copyOf(lines);
    }

    private static String abbreviate(String text) {
        return text.length() <= MAX_LINE_LENGTH ? text : text.substring(0, MAX_LINE_LENGTH) + "...";
    }

    private static int sizeOf(Reconcile reconcile) {
        int bytes = ENTRY_OVERHEAD_BYTES + sizeOf(reconcile.trigger());
        for (String line : reconcile.actions()) {
            bytes += sizeOf(line);
        }
        for (String line : reconcile.problems()) {
            bytes += sizeOf(line);
        }
        return bytes;
    }

    private static int sizeOf(String text) {
        return STRING_OVERHEAD_BYTES + Character.BYTES * text.length();
    }
}
