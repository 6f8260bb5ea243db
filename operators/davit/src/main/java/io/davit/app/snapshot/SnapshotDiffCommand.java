package io.davit.app.snapshot;

import io.davit.app.cli.Logging;
import io.davit.app.history.ChangeLines;
import io.davit.model.GroupResource;
import java.io.PrintWriter;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code davit snapshot diff}: what has changed between two snapshots. */
@Command(
        name = "diff",
        description =
                "Tells which objects came, went and changed from one snapshot to another; of a named one also the values."
                        + " Those of Secrets are not shown.",
        mixinStandardHelpOptions = true)
final class SnapshotDiffCommand implements Runnable {

    @Parameters(index = "0", paramLabel = "OLD", description = "A snapshot of etcd, or what davit snapshot save wrote.")
    private Path old = Path.of("");

    @Parameters(index = "1", paramLabel = "NEW", description = "A later one.")
    private Path now = Path.of("");

    @Parameters(index = "2", arity = "0..1", paramLabel = "RESOURCE", description = "As for kubectl (default: all).")
    private @Nullable String resource;

    @Parameters(index = "3", arity = "0..1", paramLabel = "NAME", description = "Only this object.")
    private @Nullable String name;

    @Option(
            names = {"-n", "--namespace"},
            paramLabel = "NAMESPACE",
            description = "Only what is in this one (default: all; of a named object: default).")
    private @Nullable String namespace;

    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        Logging.verbosity(0);
        PrintWriter out = spec.commandLine().getOut();
        ChangeLines lines = new ChangeLines(System.out.charset());
        try (Snapshot before = Snapshot.open(old);
                Snapshot after = Snapshot.open(now)) {
            if (resource != null && name != null) {
                StoredObjects objects = StoredObjects.named(after, now, name, 0);
                new SnapshotDifferences(StoredObjects.named(before, old, name, 0), objects, lines, out::println)
                        .tellFields(objects.name(resource, namespace == null ? "default" : namespace, name));
            } else {
                StoredObjects objects = StoredObjects.all(after, now, 0);
                GroupResource wanted = resource == null ? null : objects.resource(resource);
                new SnapshotDifferences(StoredObjects.all(before, old, 0), objects, lines, out::println)
                        .tell(each -> (wanted == null || wanted.equals(each.resource()))
                                && (namespace == null || namespace.equals(each.namespace())));
            }
        }
        out.flush();
    }
}
