package io.davit.admin.snapshot;

import io.davit.patch.diff.FieldChangeFormatter;
import java.util.Arrays;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import tools.jackson.databind.node.ObjectNode;

/** Computes the differences between two snapshots. */
public final class SnapshotDiffPrinter {

    private static final int MAX_FIELDS_PER_OBJECT = 5;

    private final StoredObjects before;
    private final StoredObjects after;
    private final FieldChangeFormatter formatter;
    private final Consumer<String> out;
    private int addedCount;
    private int removedCount;
    private int changedCount;

    public SnapshotDiffPrinter(
            StoredObjects before, StoredObjects after, FieldChangeFormatter formatter, Consumer<String> out) {
        this.before = before;
        this.after = after;
        this.formatter = formatter;
        this.out = out;
    }

    /**
     * Prints a line for each added ({@code +}), removed ({@code -}) or changed ({@code ~}) object, followed by the
     * totals.
     */
    public void print(Predicate<ObjectName> filter) {
        TreeSet<ObjectName> names = new TreeSet<>(before.valuesByName().keySet());
        names.addAll(after.valuesByName().keySet());
        names.stream().filter(filter).forEach(this::printObject);
        out.accept(addedCount + " added, " + removedCount + " removed, " + changedCount + " changed");
    }

    /** Prints a line for each changed field of one object, with its values. */
    public void printFields(ObjectName name) {
        if (before.valuesByName().containsKey(name) != after.valuesByName().containsKey(name)) {
            printObject(name);
            return;
        }
        List<String> fields = formatter.formatDiff(before.read(name), after.read(name), name.isSecret());
        out.accept(formatter.escapeUnprintable(name.toString()) + (fields.isEmpty() ? ": no field changed" : ""));
        fields.forEach(field -> out.accept("  " + field));
    }

    private void printObject(ObjectName name) {
        StoredValue old = before.valuesByName().get(name);
        StoredValue now = after.valuesByName().get(name);
        if (old == null) {
            addedCount++;
            out.accept(formatter.escapeUnprintable("+ " + name));
        } else if (now == null) {
            removedCount++;
            out.accept(formatter.escapeUnprintable("- " + name));
        } else if (!Arrays.equals(old.bytes().get(), now.bytes().get())) {
            printChange(name);
        }
    }

    private void printChange(ObjectName name) {
        String description;
        try {
            ObjectNode old = before.read(name);
            List<String> fields = formatter.formatChangedPaths(old, after.read(name));
            if (fields.isEmpty()) {
                return;
            }
            int more = fields.size() - MAX_FIELDS_PER_OBJECT;
            description = String.join(", ", fields.subList(0, Math.min(MAX_FIELDS_PER_OBJECT, fields.size())))
                    + (more > 0 ? " and " + more + " more" : "");
        } catch (SnapshotException e) {
            description = formatter.escapeUnprintable("(" + e.getMessage() + ")");
        }
        changedCount++;
        out.accept(formatter.escapeUnprintable("~ " + name + ": ") + description);
    }
}
