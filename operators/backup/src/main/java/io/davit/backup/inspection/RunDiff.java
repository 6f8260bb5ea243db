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

    private final RunReader oldRun;
    private final RunReader newRun;
    private final Consumer<String> lineConsumer;

    private RunDiff(RunReader oldRun, RunReader newRun, Consumer<String> lineConsumer) {
        this.oldRun = oldRun;
        this.newRun = newRun;
        this.lineConsumer = lineConsumer;
    }

    /**
     * Emits a line starting with {@code +}, {@code -} or {@code ~} for each added, removed or changed entry. Values of
     * Secrets are omitted.
     */
    public static void diff(RunReader oldRun, RunReader newRun, Consumer<String> lineConsumer) {
        new RunDiff(oldRun, newRun, lineConsumer).compare();
    }

    private void compare() {
        try (Stream<Entry> old = oldRun.entries();
                Stream<Entry> now = newRun.entries()) {
            Iterator<Entry> left = old.iterator();
            Iterator<Entry> right = now.iterator();
            Entry one = nextOrNull(left);
            Entry other = nextOrNull(right);
            while (one != null && other != null) {
                int order = one.path().compareTo(other.path());
                if (order < 0) {
                    emit("- ", one, "");
                } else if (order > 0) {
                    emit("+ ", other, "");
                } else if (!one.sha256().equals(other.sha256())) {
                    emitChanged(one, other);
                }
                one = order <= 0 ? nextOrNull(left) : one;
                other = order >= 0 ? nextOrNull(right) : other;
            }
            for (; one != null; one = nextOrNull(left)) {
                emit("- ", one, "");
            }
            for (; other != null; other = nextOrNull(right)) {
                emit("+ ", other, "");
            }
        }
    }

    private static @Nullable Entry nextOrNull(Iterator<Entry> entries) {
        return entries.hasNext() ? entries.next() : null;
    }

    private void emitChanged(Entry old, Entry current) {
        Optional<ObjectPath> object = ObjectPath.parse(current.path());
        if (object.isEmpty()) {
            emit("~ ", current, "");
            return;
        }
        boolean secret = object.get().resource().equals("secrets");
        var fields = FieldDiff.diff(
                ObjectJson.withoutServerMetadata(ObjectJson.read(old.path(), oldRun.read(old))),
                ObjectJson.withoutServerMetadata(ObjectJson.read(current.path(), newRun.read(current))),
                secret);
        if (!fields.isEmpty()) {
            emit("~ ", current, ": " + String.join(", ", fields));
        }
    }

    private void emit(String sign, Entry entry, String detail) {
        displayName(entry.path()).ifPresent(name -> lineConsumer.accept(sign + name + detail));
    }

    /** Returns the display name of an entry; empty for the descriptor of application data. */
    private static Optional<String> displayName(String path) {
        return ObjectPath.parse(path)
                .map(ObjectPath::toString)
                .or(() -> DataPath.parseResticTreeIdPath(path).map(DataPath::dataPath))
                .or(() -> DataPath.parseDescriptorPath(path).isPresent() ? Optional.empty() : Optional.of(path));
    }
}
