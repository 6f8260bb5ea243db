package io.davit.app.backup;

import io.davit.app.cli.Logging;
import io.davit.repository.Repository;
import io.davit.repository.error.RepositoryException;
import io.davit.repository.run.Run;
import java.io.PrintWriter;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code davit backup list}: lists the runs in a backup location. */
@Command(
        name = "list",
        description = "Lists the runs in a location, newest first. No cluster is needed.",
        mixinStandardHelpOptions = true)
final class BackupListCommand implements Callable<Integer> {

    @Parameters(
            arity = "0..1",
            paramLabel = "BACKUP",
            description = "Lists only the runs of this Backup. Use NAMESPACE/NAME outside the default namespace.")
    private @Nullable String backupName;

    @Mixin
    private RepositoryOption repositoryOption = new RepositoryOption();

    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() {
        Logging.setVerbosity(0);
        PrintWriter out = spec.commandLine().getOut();
        PrintWriter err = spec.commandLine().getErr();
        try (Repository repository = repositoryOption.open()) {
            List<Run> runs =
                    backupName == null ? repository.readableRuns() : RunOption.listRuns(repository, backupName);
            out.print(RunTable.render(runs));
            out.flush();
            List<RepositoryException> problems = repository.findCorruption();
            problems.forEach(problem -> err.println("davit backup list: " + problem.getMessage()));
            err.flush();
            return problems.isEmpty() ? ExitCode.OK : ExitCode.SOFTWARE;
        }
    }
}
