package io.davit.app.snapshot;

import io.davit.admin.snapshot.Snapshot;
import io.davit.admin.snapshot.SnapshotDiffPrinter;
import io.davit.admin.snapshot.StoredObjects;
import io.davit.app.cli.Logging;
import io.davit.model.GroupResource;
import io.davit.patch.diff.FieldChangeFormatter;
import java.io.PrintWriter;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code davit snapshot diff}: compares two snapshots. */
@Command(
        name = "diff",
        description =
                "Lists the objects added, removed and changed between two snapshots. For a named object, also shows the values, except for Secrets.",
        mixinStandardHelpOptions = true)
final class SnapshotDiffCommand implements Runnable {

    @Parameters(
            index = "0",
            paramLabel = "OLD",
            description = "An etcd snapshot, or the output of davit snapshot save.")
    private Path oldSnapshot = Path.of("");

    @Parameters(index = "1", paramLabel = "NEW", description = "A later snapshot.")
    private Path newSnapshot = Path.of("");

    @Parameters(
            index = "2",
            arity = "0..1",
            paramLabel = "RESOURCE",
            description = "The resource type, as for kubectl (default: all).")
    private @Nullable String resource;

    @Parameters(index = "3", arity = "0..1", paramLabel = "NAME", description = "Only this object.")
    private @Nullable String name;

    @Option(
            names = {"-n", "--namespace"},
            paramLabel = "NAMESPACE",
            description = "Only objects in this namespace (default: all, or default for a named object).")
    private @Nullable String namespace;

    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        Logging.setVerbosity(0);
        PrintWriter out = spec.commandLine().getOut();
        FieldChangeFormatter formatter = new FieldChangeFormatter(System.out.charset());
        try (Snapshot before = Snapshot.open(oldSnapshot);
                Snapshot after = Snapshot.open(newSnapshot)) {
            if (resource != null && name != null) {
                StoredObjects objects = StoredObjects.loadByName(after, newSnapshot, name, 0);
                new SnapshotDiffPrinter(
                                StoredObjects.loadByName(before, oldSnapshot, name, 0),
                                objects,
                                formatter,
                                out::println)
                        .printFields(objects.resolveName(resource, namespace == null ? "default" : namespace, name));
            } else {
                StoredObjects objects = StoredObjects.loadAll(after, newSnapshot, 0);
                GroupResource desired = resource == null ? null : objects.resolveResource(resource);
                new SnapshotDiffPrinter(StoredObjects.loadAll(before, oldSnapshot, 0), objects, formatter, out::println)
                        .print(each -> (desired == null || desired.equals(each.resource()))
                                && (namespace == null || namespace.equals(each.namespace())));
            }
        }
        out.flush();
    }
}
