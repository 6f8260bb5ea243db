package io.davit.backup.inspection;

import io.davit.backup.content.DataPath;
import io.davit.backup.content.FieldDiff;
import io.davit.backup.content.ObjectJson;
import io.davit.backup.content.ObjectPath;
import io.davit.repository.index.Entry;
import io.davit.repository.run.RunReader;
import java.util.Iterator;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Compares two runs entry by entry. Both are sorted by path, so the comparison streams. */
public final class RunDiff {

    private final RunReader before;
    private final RunReader after;
    private final Consumer<String> lines;

    private RunDiff(RunReader before, RunReader after, Consumer<String> lines) {
        this.before = before;
        this.after = after;
        this.lines = lines;
    }

    /**
     * Emits a line starting with {@code +}, {@code -} or {@code ~} for each added, removed or changed entry. Values of
     * Secrets are omitted.
     */
    public static void between(RunReader before, RunReader after, Consumer<String> lines) {
        new RunDiff(before, after, lines).compare();
    }

    private void compare() {
        try (Stream<Entry> old = before.entries();
                Stream<Entry> now = after.entries()) {
            Iterator<Entry> left = old.iterator();
            Iterator<Entry> right = now.iterator();
            Entry one = next(left);
            Entry other = next(right);
            while (one != null && other != null) {
                int order = one.path().compareTo(other.path());
                if (order < 0) {
                    emit("- ", one, "");
                } else if (order > 0) {
                    emit("+ ", other, "");
                } else if (!one.sha256().equals(other.sha256())) {
                    emitChanged(one, other);
                }
                one = order <= 0 ? next(left) : one;
                other = order >= 0 ? next(right) : other;
            }
            for (; one != null; one = next(left)) {
                emit("- ", one, "");
            }
            for (; other != null; other = next(right)) {
                emit("+ ", other, "");
            }
        }
    }

    private static @Nullable Entry next(Iterator<Entry> entries) {
        return entries.hasNext() ? entries.next() : null;
    }

    private void emitChanged(Entry old, Entry current) {
        Optional<ObjectPath> object = ObjectPath.parse(current.path());
        if (object.isEmpty()) {
            emit("~ ", current, "");
            return;
        }
        boolean secret = object.get().resource().equals("secrets");
        var fields = FieldDiff.between(
                ObjectJson.withoutServerMetadata(ObjectJson.read(old.path(), before.read(old))),
                ObjectJson.withoutServerMetadata(ObjectJson.read(current.path(), after.read(current))),
                secret);
        if (!fields.isEmpty()) {
            emit("~ ", current, ": " + String.join(", ", fields));
        }
    }

    private void emit(String sign, Entry entry, String detail) {
        displayName(entry.path()).ifPresent(name -> lines.accept(sign + name + detail));
    }

    /** Returns the display name of an entry; empty for the descriptor of application data. */
    private static Optional<String> displayName(String path) {
        return ObjectPath.parse(path)
                .map(ObjectPath::toString)
                .or(() -> DataPath.parseTree(path).map(DataPath::dataPath))
                .or(() -> DataPath.parse(path).isPresent() ? Optional.empty() : Optional.of(path));
    }
}
