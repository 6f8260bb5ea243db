package io.davit.app.backup;

import io.davit.app.cli.KubeconfigOption;
import io.davit.app.cli.Logging;
import io.davit.app.cli.OperatorClient;
import io.davit.app.client.ClientConfig;
import io.davit.backup.content.MissingResources;
import io.davit.backup.inspection.RunExporter;
import io.davit.backup.restore.ClusterRestorer;
import io.davit.crds.backup.Restore;
import io.davit.repository.Repository;
import io.davit.repository.run.Run;
import io.davit.repository.run.RunReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code davit backup restore}: restores a run without the operator. */
@Command(
        name = "restore",
        description =
                "Restores a run into the current kubeconfig context, or into files. The cluster does not need the operator.",
        footer = {
            "",
            "For example: davit backup restore shop/nightly --to files",
            "             davit backup restore shop/nightly --map shop=shop-copy --dry-run"
        },
        mixinStandardHelpOptions = true)
final class BackupRestoreCommand implements Callable<Integer> {

    @Mixin
    private RunOption run = new RunOption();

    @Mixin
    private RepositoryOption location = new RepositoryOption();

    @Option(
            names = "--to",
            paramLabel = "DIR",
            description = "Writes the application data and one YAML file per object into this new directory.")
    private @Nullable Path files;

    @Option(
            names = "--map",
            paramLabel = "FROM=TO",
            description = "Restores a namespace under another name. Can be repeated.")
    private Map<String, String> namespaces = Map.of();

    @Option(
            names = "--resources",
            paramLabel = "NAMES",
            split = ",",
            description = "Restores only these resources, such as deployments.apps,secrets.")
    private @Nullable List<String> resources;

    @Option(
            names = "--conflicts",
            paramLabel = "POLICY",
            defaultValue = "Skip",
            description =
                    "How to handle existing objects that differ: ${COMPLETION-CANDIDATES} (default: ${DEFAULT-VALUE}).")
    private Restore.ConflictPolicy conflicts = Restore.ConflictPolicy.Skip;

    @Option(names = "--dry-run", description = "Changes nothing, and shows what would be changed.")
    private boolean dryRun;

    @Mixin
    private KubeconfigOption kubeconfig = new KubeconfigOption();

    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() throws IOException {
        Logging.verbosity(0);
        if (files != null && (dryRun || resources != null || !namespaces.isEmpty())) {
            throw new ParameterException(
                    spec.commandLine(), "--to writes the entire run: omit --map, --resources and --dry-run");
        }
        PrintWriter out = spec.commandLine().getOut();
        try (Repository repository = location.open()) {
            Run found = run.find(repository);
            try (RunReader reader = repository.read(found.id())) {
                if (files != null) {
                    out.printf("Wrote %,d files into %s%n", RunExporter.write(reader, files), files);
                    if (found.isPartial()) {
                        out.println("Warning: the backup is " + MissingResources.summary(MissingResources.of(found)));
                    }
                    out.flush();
                    return ExitCode.OK;
                }
                return restore(found, reader, out);
            }
        }
    }

    private int restore(Run found, RunReader reader, PrintWriter out) {
        Restore restore = new Restore();
        restore.getMetadata()
                .setCreationTimestamp(
                        Instant.now().truncatedTo(ChronoUnit.SECONDS).toString());
        restore.setSpec(new Restore.Spec(
                found.id().series(),
                found.id().name(),
                null,
                null,
                namespaces,
                null,
                resources,
                null,
                conflicts,
                null,
                null,
                dryRun));
        ClientConfig target = dryRun
                ? kubeconfig.access()
                : kubeconfig.accessToWrite(spec.commandLine().getErr());
        try (OperatorClient cluster = new OperatorClient(target)) {
            Restore.Status status =
                    new ClusterRestorer(cluster.client(), cluster.clusterClient()).restore(restore, reader, step -> {});
            for (Restore.Change change : Objects.requireNonNullElse(status.changes(), List.<Restore.Change>of())) {
                out.println(change.action() + " " + change.object()
                        + (change.detail() == null ? "" : ": " + change.detail()));
            }
            Objects.requireNonNullElse(status.warnings(), List.<String>of())
                    .forEach(warning -> out.println("Warning: " + warning));
            out.println(status.progress());
            out.flush();
            return status.failed() == null || status.failed() == 0 ? ExitCode.OK : ExitCode.SOFTWARE;
        }
    }
}
