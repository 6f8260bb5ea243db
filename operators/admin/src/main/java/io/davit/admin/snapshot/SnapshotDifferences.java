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
    private int added;
    private int removed;
    private int changed;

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
        TreeSet<ObjectName> names = new TreeSet<>(before.all().keySet());
        names.addAll(after.all().keySet());
        names.stream().filter(filter).forEach(this::printObject);
        out.accept(added + " added, " + removed + " removed, " + changed + " changed");
    }

    /** Prints a line for each changed field of one object, with its values. */
    public void printFields(ObjectName name) {
        if (before.all().containsKey(name) != after.all().containsKey(name)) {
            printObject(name);
            return;
        }
        List<String> fields = lines.between(before.read(name), after.read(name), name.isSecret());
        out.accept(lines.printable(name.toString()) + (fields.isEmpty() ? ": no field changed" : ""));
        fields.forEach(field -> out.accept("  " + field));
    }

    private void printObject(ObjectName name) {
        StoredValue old = before.all().get(name);
        StoredValue now = after.all().get(name);
        if (old == null) {
            added++;
            out.accept(lines.printable("+ " + name));
        } else if (now == null) {
            removed++;
            out.accept(lines.printable("- " + name));
        } else if (!Arrays.equals(old.bytes().get(), now.bytes().get())) {
            printChange(name);
        }
    }

    private void printChange(ObjectName name) {
        String description;
        try {
            ObjectNode old = before.read(name);
            List<String> fields = lines.fields(old, after.read(name));
            if (fields.isEmpty()) {
                return;
            }
            int more = fields.size() - MAX_FIELDS;
            description = String.join(", ", fields.subList(0, Math.min(MAX_FIELDS, fields.size())))
                    + (more > 0 ? " and " + more + " more" : "");
        } catch (SnapshotException e) {
            description = lines.printable("(" + e.getMessage() + ")");
        }
        changed++;
        out.accept(lines.printable("~ " + name + ": ") + description);
    }
}
