package io.davit.admin.snapshot;

import io.davit.admin.history.ChangeLines;
import java.util.Arrays;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import tools.jackson.databind.node.ObjectNode;

/** Computes the differences between two snapshots. */
public final class SnapshotDifferences {

    private static final int MAX_FIELDS = 5;

    private final StoredObjects before;
    private final StoredObjects after;
    private final ChangeLines lines;
    private final Consumer<String> out;
    private int addedCount;
    private int removedCount;
    private int changedCount;

    public SnapshotDifferences(StoredObjects before, StoredObjects after, ChangeLines lines, Consumer<String> out) {
        this.before = before;
        this.after = after;
        this.lines = lines;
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
        List<String> fields = lines.between(before.read(name), after.read(name), name.isSecret());
        out.accept(lines.escapeUnprintable(name.toString()) + (fields.isEmpty() ? ": no field changed" : ""));
        fields.forEach(field -> out.accept("  " + field));
    }

    private void printObject(ObjectName name) {
        StoredValue old = before.valuesByName().get(name);
        StoredValue now = after.valuesByName().get(name);
        if (old == null) {
            addedCount++;
            out.accept(lines.escapeUnprintable("+ " + name));
        } else if (now == null) {
            removedCount++;
            out.accept(lines.escapeUnprintable("- " + name));
        } else if (!Arrays.equals(old.bytes().get(), now.bytes().get())) {
            printChange(name);
        }
    }

    private void printChange(ObjectName name) {
        String description;
        try {
            ObjectNode old = before.read(name);
            List<String> fields = lines.changedFields(old, after.read(name));
            if (fields.isEmpty()) {
                return;
            }
            int more = fields.size() - MAX_FIELDS;
            description = String.join(", ", fields.subList(0, Math.min(MAX_FIELDS, fields.size())))
                    + (more > 0 ? " and " + more + " more" : "");
        } catch (SnapshotException e) {
            description = lines.escapeUnprintable("(" + e.getMessage() + ")");
        }
        changedCount++;
        out.accept(lines.escapeUnprintable("~ " + name + ": ") + description);
    }
}
