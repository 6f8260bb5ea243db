package io.davit.backup.inspection;

import io.davit.backup.content.DataPath;
import io.davit.backup.content.ObjectPath;
import io.davit.repository.index.Entry;
import io.davit.repository.run.RunReader;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Counts the contents of a run. */
public final class RunSummary {

    private RunSummary() {}

    /**
     * Returns the object count per resource, such as {@code deployments.apps}, and the number of volumes and commands.
     */
    public static Map<String, Long> summarize(RunReader run) {
        Map<String, Long> counts = new TreeMap<>();
        try (Stream<Entry> entries = run.entries()) {
            entries.forEach(entry -> ObjectPath.parse(entry.path())
                    .map(ObjectPath::resource)
                    .or(() -> DataPath.parseDescriptorPath(entry.path()).map(data -> "(" + data.kind() + ")"))
                    .ifPresent(description -> counts.merge(description, 1L, Long::sum)));
        }
        return counts;
    }
}
