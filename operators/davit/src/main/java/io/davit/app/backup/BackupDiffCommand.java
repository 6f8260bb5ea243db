package io.davit.app.backup;

import io.davit.app.cli.CommandException;
import io.davit.app.cli.Logging;
import io.davit.backup.inspection.RunDiff;
import io.davit.repository.Repository;
import io.davit.repository.run.Run;
import io.davit.repository.run.RunReader;
import java.io.PrintWriter;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code davit backup diff}: compares two backup runs. */
@Command(
        name = "diff",
        description = "Shows which objects were added, removed and changed between two runs. No cluster is needed;"
                + " values of Secrets are not shown.",
        mixinStandardHelpOptions = true)
final class BackupDiffCommand implements Runnable {

    @Parameters(
            index = "0",
            paramLabel = "BACKUP",
            description = "The name of the Backup, or NAMESPACE/NAME outside the default namespace.")
    private String backupName = "";

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "FROM",
            description = "The earlier run (default: the second newest).")
    private @Nullable String fromRunName;

    @Parameters(index = "2", arity = "0..1", paramLabel = "TO", description = "The later run (default: the newest).")
    private @Nullable String toRunName;

    @Mixin
    private RepositoryOption repositoryOption = new RepositoryOption();

    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        Logging.setVerbosity(0);
        PrintWriter out = spec.commandLine().getOut();
        try (Repository repository = repositoryOption.open()) {
            List<Run> runs = RunOption.listRuns(repository, backupName);
            if (fromRunName == null && runs.size() == 1) {
                throw new CommandException("nothing to compare: there is only one run");
            }
            Run before = fromRunName == null ? runs.get(1) : RunOption.requireRun(runs, fromRunName);
            Run after = toRunName == null ? runs.getFirst() : RunOption.requireRun(runs, toRunName);
            out.println(before.id().name() + " to " + after.id().name());
            try (RunReader old = repository.openRun(before.id());
                    RunReader now = repository.openRun(after.id())) {
                RunDiff.diff(old, now, out::println);
            }
            out.flush();
        }
    }
}
