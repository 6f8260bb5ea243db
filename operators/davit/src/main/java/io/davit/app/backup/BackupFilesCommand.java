package io.davit.app.backup;

import io.davit.app.cli.Logging;
import io.davit.repository.Repository;
import io.davit.repository.restic.VolumeReader;
import io.davit.repository.run.RunReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code davit backup files}: lists the files of the volumes in a run. */
@Command(
        name = "files",
        description = "Lists the files of the volumes in a run. No cluster is needed.",
        footer = {"", "For example: davit backup files shop/nightly --volume shop/uploads --path images"},
        mixinStandardHelpOptions = true)
final class BackupFilesCommand implements Callable<Integer> {

    @Mixin
    private RunOption runOption = new RunOption();

    @Mixin
    private RepositoryOption repositoryOption = new RepositoryOption();

    @Option(names = "--volume", paramLabel = "NAMESPACE/PVC", description = "Lists only this volume.")
    private @Nullable String volume;

    @Option(
            names = "--path",
            paramLabel = "PATH",
            description = "Lists only this file or directory, relative to the root of the volume. Can be repeated.")
    private List<String> paths = List.of();

    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() throws IOException {
        Logging.setVerbosity(0);
        PrintWriter out = spec.commandLine().getOut();
        List<String> selected =
                paths.stream().map(ArchiveExtractor::normalizePath).toList();
        Set<String> missing = new LinkedHashSet<>(selected);
        List<String> failures = new ArrayList<>();
        try (Repository repository = repositoryOption.open();
                RunReader reader =
                        repository.openRun(runOption.resolveRun(repository).id())) {
            for (String name : volume == null ? BackedUpVolume.listVolumeNames(reader) : List.of(volume)) {
                try (BackedUpVolume files = new BackedUpVolume(reader, name)) {
                    out.println(name + ":");
                    files.forEachFile(selected, file -> {
                        missing.remove(file.path());
                        if (selected.isEmpty()
                                || selected.stream()
                                        .anyMatch(path -> VolumeReader.isSameOrAncestor(path, file.path()))) {
                            out.println(formatLine(file));
                        }
                    });
                    files.corruptFiles().forEach((path, cause) -> failures.add(name + "/" + path + ": " + cause));
                }
            }
        } finally {
            out.flush();
        }
        missing.forEach(path -> failures.add(path + ": not found"));
        PrintWriter err = spec.commandLine().getErr();
        failures.forEach(failure -> err.println("Failed " + ArchiveExtractor.escapeUnprintable(failure)));
        err.flush();
        return failures.isEmpty() ? ExitCode.OK : ExitCode.SOFTWARE;
    }

    private static String formatLine(BackedUpVolume.FileInfo file) {
        return "%04o %11s %13d %s %s%s"
                .formatted(
                        file.mode(),
                        file.uid() + ":" + file.gid(),
                        file.size(),
                        file.modified().truncatedTo(ChronoUnit.SECONDS),
                        file.path().isEmpty() ? "." : ArchiveExtractor.escapeUnprintable(file.path()),
                        file.directory() ? "/" : "");
    }
}
