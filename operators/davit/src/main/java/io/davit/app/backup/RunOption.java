package io.davit.app.backup;

import io.davit.app.cli.CommandException;
import io.davit.backup.restore.RunSelector;
import io.davit.crds.backup.Restore;
import io.davit.repository.Repository;
import io.davit.repository.run.Run;
import io.davit.repository.run.RunId;
import java.io.PrintWriter;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The option that selects a run of a Backup. */
final class RunOption {

    @Parameters(
            index = "0",
            paramLabel = "BACKUP",
            description = "The name of the Backup, or NAMESPACE/NAME outside the default namespace.")
    private String backupName = "";

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "RUN",
            description = "The name of the run (default: the newest verified run).")
    private @Nullable String runName;

    @Spec(Spec.Target.MIXEE)
    private CommandSpec commandSpec;

    /** Returns all runs of the Backup, newest first. */
    static List<Run> listRuns(Repository repository, String backup) {
        String series = qualifiedBackupName(backup);
        List<Run> runs = repository.readableRuns(series);
        if (runs.isEmpty()) {
            throw new CommandException("no runs of %s found in this location: see davit backup list".formatted(series));
        }
        return runs;
    }

    static String qualifiedBackupName(String backup) {
        return backup.contains("/") ? backup : "default/" + backup;
    }

    static Run requireRun(List<Run> runs, String name) {
        return runs.stream()
                .filter(each -> each.id().name().equals(name))
                .findFirst()
                .orElseThrow(() -> new CommandException("run \"%s\" of %s not found: see davit backup list"
                        .formatted(name, runs.getFirst().id().series())));
    }

    /** Like {@link #resolveRun(Repository)}, but by default prefers a run that has the requested volumes. */
    Run resolveRun(Repository repository, Function<Run, Restore.Spec> request) {
        Run run = resolveRun(repository);
        return runName != null
                ? run
                : new RunSelector(
                                repository,
                                warning -> commandSpec.commandLine().getErr().println("Warning: " + warning))
                        .preferRunWithVolumes(run, request.apply(run));
    }

    Run resolveRun(Repository repository) {
        String series = qualifiedBackupName(backupName);
        String name = runName;
        if (name != null) {
            return repository
                    .findRun(new RunId(series, name))
                    .orElseGet(() -> requireRun(listRuns(repository, backupName), name));
        }
        PrintWriter err = commandSpec.commandLine().getErr();
        Optional<Run> verified =
                repository.findNewestVerifiedRun(series, warning -> err.println("Warning: " + warning));
        err.flush();
        return verified.orElseThrow(() ->
                new CommandException("%s has no verified run: specify a run by name, such as %s"
                        .formatted(
                                series,
                                listRuns(repository, backupName).getFirst().id().name())));
    }
}
