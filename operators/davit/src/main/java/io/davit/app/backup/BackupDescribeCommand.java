package io.davit.app.backup;

import io.davit.app.cli.Logging;
import io.davit.app.cli.TextTable;
import io.davit.backup.content.DataPath;
import io.davit.backup.content.RunWarnings;
import io.davit.backup.content.VolumeCoverage;
import io.davit.backup.inspection.RunSummary;
import io.davit.repository.Repository;
import io.davit.repository.run.Run;
import io.davit.repository.run.RunReader;
import java.io.PrintWriter;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code davit backup describe}: shows the contents of a backup run. */
@Command(
        name = "describe",
        description = "Shows the contents, the warnings and the verification result of a run. No cluster is needed.",
        mixinStandardHelpOptions = true)
final class BackupDescribeCommand implements Runnable {

    @Mixin
    private RunOption runOption = new RunOption();

    @Mixin
    private RepositoryOption repositoryOption = new RepositoryOption();

    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        Logging.setVerbosity(0);
        PrintWriter out = spec.commandLine().getOut();
        try (Repository repository = repositoryOption.open()) {
            Run found = runOption.resolveRun(repository);
            out.println("Run:        " + found.id());
            out.println("Cluster:    " + found.cluster().orElse("unknown"));
            out.println("Started:    " + found.started());
            out.println("Completed:  " + found.completed());
            out.println("Size:       " + TextTable.formatSize(found.bytes()) + ", of which "
                    + TextTable.formatSize(found.storedBytes()) + " were new in the location");
            out.println("Verified:   "
                    + found.verification()
                            .map(each -> (each.passed() ? "yes, " : "no, ") + each.time() + ": " + each.message())
                            .orElse("not verified"));
            List<String> warnings = RunWarnings.read(found);
            if (!warnings.isEmpty()) {
                out.println("Warnings:");
                RunReporter.warningLines(warnings, RunWarnings.count(found)).forEach(line -> out.println("  " + line));
            }
            if (!found.volumes().isEmpty()) {
                out.println("Volumes:");
                found.volumes()
                        .forEach(volume -> out.printf(
                                "  %s: %s, restic snapshot %.8s in %s%n",
                                volume.name(),
                                TextTable.formatSize(volume.bytes()),
                                volume.snapshot(),
                                volume.repository()));
            }
            List<DataPath> covered = VolumeCoverage.coveredVolumes(found);
            if (!covered.isEmpty()) {
                out.println("Volumes that a dump covers, whose files are left out:");
                covered.forEach(volume -> out.println("  " + volume.qualifiedName()));
            }
            out.println("Contents:");
            try (RunReader reader = repository.openRun(found.id())) {
                RunSummary.summarize(reader)
                        .forEach((description, count) -> out.printf("  %-50s %,9d%n", description, count));
            }
            out.flush();
        }
    }
}
