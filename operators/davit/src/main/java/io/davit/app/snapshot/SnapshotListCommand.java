package io.davit.app.snapshot;

import io.davit.admin.snapshot.ObjectName;
import io.davit.admin.snapshot.Snapshot;
import io.davit.admin.snapshot.StoredObjects;
import io.davit.admin.snapshot.StoredValue;
import io.davit.app.cli.Logging;
import io.davit.app.cli.TextTable;
import io.davit.model.GroupResource;
import io.davit.patch.diff.FieldChangeFormatter;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code davit snapshot list}: lists a snapshot's contents. */
@Command(
        name = "list",
        description =
                "Shows the object count and size of each resource type in a snapshot, or lists the objects of one type.",
        mixinStandardHelpOptions = true)
final class SnapshotListCommand implements Runnable {

    @Parameters(
            index = "0",
            paramLabel = "FILE",
            description = "An etcd snapshot, or the output of davit snapshot save.")
    private Path file = Path.of("");

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "RESOURCE",
            description = "The resource type, as for kubectl (default: all).")
    private @Nullable String resource;

    @Option(
            names = {"-n", "--namespace"},
            paramLabel = "NAMESPACE",
            description = "Only objects in this namespace (default: all).")
    private @Nullable String namespace;

    @Option(names = "--at", paramLabel = "REVISION", description = "The revision to read (default: the latest).")
    private long revision;

    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        Logging.setVerbosity(0);
        PrintWriter out = spec.commandLine().getOut();
        FieldChangeFormatter formatter = new FieldChangeFormatter(System.out.charset());
        try (Snapshot snapshot = Snapshot.open(file)) {
            StoredObjects objects = StoredObjects.loadAll(snapshot, file, revision);
            List<List<String>> rows =
                    resource == null ? summaryRows(objects) : objectRows(objects, objects.resolveResource(resource));
            TextTable.format(rows).lines().forEach(line -> out.println(formatter.escapeUnprintable(line)));
        }
        out.flush();
    }

    private boolean matchesNamespace(ObjectName name) {
        return namespace == null || namespace.equals(name.namespace());
    }

    private List<List<String>> objectRows(StoredObjects objects, GroupResource desired) {
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("NAMESPACE", "NAME", "REVISION", "SIZE"));
        objects.valuesByName().forEach((name, value) -> {
            if (name.resource().equals(desired) && matchesNamespace(name)) {
                rows.add(List.of(
                        name.namespace(),
                        name.name(),
                        Long.toString(value.modRevision()),
                        TextTable.formatSize(value.sizeBytes())));
            }
        });
        return rows;
    }

    /** Returns one row per resource, largest first. */
    private List<List<String>> summaryRows(StoredObjects objects) {
        Map<String, ResourceTotals> counts = new HashMap<>();
        objects.valuesByName().forEach((name, value) -> {
            if (matchesNamespace(name)) {
                counts.merge(name.resource().toString(), ResourceTotals.of(value), ResourceTotals::plus);
            }
        });
        if (namespace == null) {
            objects.nonObjectValues()
                    .forEach(value -> counts.merge("(no objects)", ResourceTotals.of(value), ResourceTotals::plus));
        }
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("RESOURCE", "OBJECTS", "SIZE"));
        List<Map.Entry<String, ResourceTotals>> sorted = new ArrayList<>(counts.entrySet());
        sorted.sort(Map.Entry.<String, ResourceTotals>comparingByValue(
                        Comparator.comparingLong(ResourceTotals::bytes).reversed())
                .thenComparing(Map.Entry.comparingByKey()));
        sorted.forEach(each -> rows.add(List.of(
                each.getKey(),
                Long.toString(each.getValue().objectCount()),
                TextTable.formatSize(each.getValue().bytes()))));
        return rows;
    }

    private record ResourceTotals(long objectCount, long bytes) {

        static ResourceTotals of(StoredValue value) {
            return new ResourceTotals(1, value.sizeBytes());
        }

        ResourceTotals plus(ResourceTotals other) {
            return new ResourceTotals(objectCount + other.objectCount, bytes + other.bytes);
        }
    }
}
