package io.davit.app.backup;

import io.davit.admin.client.ClientConfig;
import io.davit.app.cli.KubeconfigOption;
import io.davit.app.cli.Logging;
import io.davit.app.cli.OperatorClient;
import io.davit.app.cli.ProgressBar;
import io.davit.backup.content.MissingResources;
import io.davit.backup.inspection.RunExporter;
import io.davit.backup.progress.TransferMeter;
import io.davit.backup.restore.Advice;
import io.davit.backup.restore.ClusterRestorer;
import io.davit.crds.backup.Restore;
import io.davit.crds.backup.RestorePatch;
import io.davit.crds.backup.Transfer;
import io.davit.repository.Repository;
import io.davit.repository.run.Run;
import io.davit.repository.run.RunReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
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
                "Restores a run, or a part of it, into the current kubeconfig context or into files. The cluster does not need the operator.",
        footer = {
            "",
            "For example: davit backup restore shop/nightly --to files",
            "             davit backup restore shop/nightly --map shop=shop-copy --dry-run",
            "             davit backup restore shop/nightly --object secrets/shop/db",
            "             davit backup restore shop/nightly --volume shop/uploads \\",
            "               --path images/logo.png --to files"
        },
        mixinStandardHelpOptions = true)
final class BackupRestoreCommand implements Callable<Integer> {

    @Mixin
    private RunOption runOption = new RunOption();

    @Mixin
    private RepositoryOption repositoryOption = new RepositoryOption();

    @Option(
            names = "--to",
            paramLabel = "DIR",
            description = "Writes the application data and one YAML file per object into this new directory.")
    private @Nullable Path targetDirectory;

    @Mixin
    private RestoreOptions options = new RestoreOptions();

    @Option(
            names = "--object",
            paramLabel = "RESOURCE/NAMESPACE/NAME",
            description = "Restores only this object, such as deployments.apps/shop/web. A PVC includes its files."
                    + " Can be repeated.")
    private List<String> objects = List.of();

    @Option(
            names = "--volume",
            paramLabel = "NAMESPACE/PVC",
            description = "Extracts the files of this volume into the directory of --to.")
    private @Nullable String volume;

    @Option(
            names = "--path",
            paramLabel = "PATH",
            description = "Extracts only this file or directory, relative to the root of --volume. Can be repeated.")
    private List<String> paths = List.of();

    @Option(
            names = "--map",
            paramLabel = "FROM=TO",
            description = "Restores a namespace under another name. Can be repeated.")
    private Map<String, String> namespaceMapping = Map.of();

    @Option(
            names = "--patches",
            paramLabel = "FILE",
            description = "A YAML file with a list of patches, as in the spec.patches of a Restore.")
    private @Nullable Path patchFile;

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
    private Restore.ConflictPolicy conflictPolicy = Restore.ConflictPolicy.Skip;

    @Option(names = "--dry-run", description = "Changes nothing, and shows what would be changed.")
    private boolean dryRun;

    @Mixin
    private KubeconfigOption kubeconfig = new KubeconfigOption();

    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() throws IOException {
        Logging.setVerbosity(0);
        validateOptions();
        List<RestorePatch> patches = patchFile == null ? List.of() : PatchFile.read(patchFile);
        PrintWriter out = spec.commandLine().getOut();
        try (Repository repository = repositoryOption.open()) {
            Run found = targetDirectory == null
                    ? runOption.resolveRun(repository, run -> restoreSpec(run, patches))
                    : runOption.resolveRun(repository);
            try (RunReader reader = repository.openRun(found.id())) {
                FilteredRunReader selected = new FilteredRunReader(reader, options.namespaces(), objects);
                selected.requireEveryFilterMatches();
                if (targetDirectory == null) {
                    return restore(found, reader, patches, out);
                }
                if (volume != null) {
                    try (BackedUpVolume source = new BackedUpVolume(reader, volume)) {
                        return extractVolume(source, targetDirectory, out);
                    }
                }
                out.printf("Wrote %,d files into %s%n", RunExporter.write(selected, targetDirectory), targetDirectory);
                if (found.isPartial()) {
                    out.println("Warning: the backup is " + MissingResources.summary(MissingResources.read(found)));
                }
                return ExitCode.OK;
            }
        } finally {
            out.flush();
        }
    }

    private void validateOptions() {
        if (targetDirectory != null) {
            rejectCombination(
                    "--to",
                    "--map",
                    "--map-storage-class",
                    "--map-registry",
                    "--patches",
                    "--resources",
                    "--exclude",
                    "--prerequisite",
                    "--covered-volume",
                    "--dry-run");
        }
        if (volume != null) {
            rejectCombination("--volume", "--namespace", "--object");
        }
        if (volume != null && targetDirectory == null) {
            throw new ParameterException(
                    spec.commandLine(),
                    "--volume requires --to DIR; to restore it into the cluster, use --object persistentvolumeclaims/"
                            + volume);
        }
        if (volume == null && !paths.isEmpty()) {
            throw new ParameterException(spec.commandLine(), "--path requires --volume NAMESPACE/PVC");
        }
    }

    private void rejectCombination(String option, String... others) {
        List<String> specified = Stream.of(others)
                .filter(spec.commandLine().getParseResult()::hasMatchedOption)
                .toList();
        if (!specified.isEmpty()) {
            throw new ParameterException(
                    spec.commandLine(),
                    "%s cannot be combined with %s".formatted(option, String.join(", ", specified)));
        }
    }

    private int extractVolume(BackedUpVolume source, Path directory, PrintWriter out) throws IOException {
        ArchiveExtractor.Result result;
        long discarded = 0;
        try (ProgressBar bar = new ProgressBar(spec.commandLine().getErr())) {
            ArchiveExtractor extractor = new ArchiveExtractor(directory, paths, skipped -> {
                bar.clear();
                out.println("Skipped " + skipped);
                out.flush();
            });
            try {
                result = extractor.extract(() -> {
                    TransferMeter meter = new TransferMeter(InstantSource.system(), each -> showProgress(bar, each));
                    meter.setExpectedBytes(source.sizeBytes());
                    return meter.countingStream(source.openTar(
                            paths.stream().map(ArchiveExtractor::normalizePath).toList()));
                });
            } finally {
                bar.clear();
                for (Map.Entry<String, String> damaged : source.corruptFiles().entrySet()) {
                    discarded += extractor.deleteCorruptFile(damaged.getKey()) ? 1 : 0;
                    out.println("Failed "
                            + ArchiveExtractor.escapeUnprintable(damaged.getKey() + ": " + damaged.getValue()));
                }
            }
        }
        source.warnings().forEach(warning -> out.println("Warning: in the backup, " + warning));
        result.missingPaths().forEach(path -> out.println("Failed %s: not found in volume %s".formatted(path, volume)));
        out.printf(
                "Wrote %,d files into %s%s%n",
                result.writtenCount() - discarded,
                directory,
                result.skippedCount() == 0 ? "" : ", skipped " + result.skippedCount());
        boolean hasNamedFiles = !paths.isEmpty()
                && paths.stream().allMatch(path -> Files.isRegularFile(Path.of(directory.toString(), path)));
        if (!hasNamedFiles && source.isTruncated()) {
            out.println("Failed %s: its archive is truncated, so files may be missing".formatted(volume));
            return ExitCode.SOFTWARE;
        }
        boolean onlySkipped = result.writtenCount() == 0 && result.skippedCount() > 0;
        return result.missingPaths().isEmpty() && source.corruptFiles().isEmpty() && !onlySkipped
                ? ExitCode.OK
                : ExitCode.SOFTWARE;
    }

    private int restore(Run run, RunReader reader, List<RestorePatch> patches, PrintWriter out) {
        Restore restore = new Restore();
        restore.getMetadata()
                .setCreationTimestamp(
                        Instant.now().truncatedTo(ChronoUnit.SECONDS).toString());
        restore.setSpec(restoreSpec(run, patches));
        Advice.RESTORE_COMMAND.requestFor(restore);
        ClientConfig target = dryRun
                ? kubeconfig.clientConfig()
                : kubeconfig.loadConfigAndPrintCluster(spec.commandLine().getErr());
        try (OperatorClient cluster = new OperatorClient(target);
                ProgressBar bar = new ProgressBar(spec.commandLine().getErr())) {
            ClusterRestorer restorer = new ClusterRestorer(cluster.kubernetesClient(), cluster.newClusterClient());
            Restore.Status status = (dryRun ? restorer.withUnlimitedChangeList() : restorer)
                    .restore(restore, reader, step -> showProgress(bar, step.transfer()));
            bar.clear();
            for (Restore.Change change : Objects.requireNonNullElse(status.changes(), List.<Restore.Change>of())) {
                out.println(change.action() + " " + change.object()
                        + (change.detail() == null ? "" : ": " + change.detail()));
                Objects.requireNonNullElse(change.fields(), List.<String>of())
                        .forEach(field -> out.println("  " + field));
            }
            Objects.requireNonNullElse(status.warnings(), List.<String>of())
                    .forEach(warning -> out.println("Warning: " + warning));
            out.println(status.progress());
            return status.failed() == null || status.failed() == 0 ? ExitCode.OK : ExitCode.SOFTWARE;
        }
    }

    private Restore.Spec restoreSpec(Run run, List<RestorePatch> patches) {
        return new Restore.Spec(
                run.id().series(),
                run.id().name(),
                null,
                options.namespaces(),
                namespaceMapping,
                null,
                resources,
                options.excluded(),
                conflictPolicy,
                null,
                null,
                dryRun,
                objects,
                options.storageClassMapping(),
                options.registryMapping(),
                patches,
                null,
                null,
                null,
                new Restore.Stages(null, null, false, options.prerequisites(), options.coveredVolumes()),
                null);
    }

    static void showProgress(ProgressBar bar, @Nullable Transfer transfer) {
        if (transfer != null) {
            bar.update(transfer.bytesDone(), transfer.totalBytes(), transfer.estimatedCompletionTime());
        }
    }
}
