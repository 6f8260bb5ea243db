package io.davit.app.snapshot;

import io.davit.admin.snapshot.ExportedObject;
import io.davit.admin.snapshot.ObjectName;
import io.davit.admin.snapshot.Snapshot;
import io.davit.admin.snapshot.StoredObjects;
import io.davit.app.cli.Logging;
import io.davit.app.cli.Yaml;
import java.io.PrintWriter;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code davit snapshot get}: prints one object from a snapshot. */
@Command(
        name = "get",
        description = "Prints an object from a snapshot as YAML for kubectl apply.",
        footer = {"", "For example: davit snapshot get backup.db deployment web -n shop | kubectl apply -f -"},
        mixinStandardHelpOptions = true)
final class SnapshotGetCommand implements Runnable {

    @Parameters(
            index = "0",
            paramLabel = "FILE",
            description = "An etcd snapshot, or the output of davit snapshot save.")
    private Path file = Path.of("");

    @Parameters(
            index = "1",
            paramLabel = "RESOURCE",
            description = "The resource type, as for kubectl; custom resources are supported.")
    private String resource = "";

    @Parameters(index = "2", paramLabel = "NAME")
    private String name = "";

    @Option(
            names = {"-n", "--namespace"},
            paramLabel = "NAMESPACE",
            description = "The object's namespace (default: default).")
    private String namespace = "default";

    @Option(names = "--at", paramLabel = "REVISION", description = "The revision to read (default: the latest).")
    private long revision;

    @Option(names = "--show-secrets", description = "Also prints Secret values.")
    private boolean showSecrets;

    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        Logging.setVerbosity(0);
        PrintWriter out = spec.commandLine().getOut();
        try (Snapshot snapshot = Snapshot.open(file)) {
            StoredObjects objects = StoredObjects.loadByName(snapshot, file, name, revision);
            ObjectName desired = objects.resolveName(resource, namespace, name);
            out.print(Yaml.serialize(ExportedObject.export(desired, objects.read(desired), !showSecrets)));
            out.flush();
            if (desired.isSecret() && !showSecrets) {
                spec.commandLine().getErr().println("The values are hidden: --show-secrets prints them.");
                spec.commandLine().getErr().flush();
            }
        }
    }
}
