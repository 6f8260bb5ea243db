package io.davit.app.etcd;

import io.davit.app.backup.RepositoryOption;
import io.davit.app.backup.RunTable;
import io.davit.app.cli.Logging;
import io.davit.etcd.repository.RecoveryPointResolver;
import io.davit.etcd.repository.SnapshotMetadata;
import io.davit.repository.Repository;
import io.davit.repository.run.Run;
import java.io.PrintWriter;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code davit etcd list}: lists the available recovery points. */
@Command(
        name = "list",
        description = "Shows the snapshots, newest first, and the revisions and times that can be restored from each.",
        mixinStandardHelpOptions = true)
final class EtcdListCommand implements Runnable {

    @Mixin
    private RepositoryOption repositoryOption = new RepositoryOption();

    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        Logging.setVerbosity(0);
        PrintWriter out = spec.commandLine().getOut();
        try (Repository repository = repositoryOption.open()) {
            List<Run> runs = EtcdSnapshotOption.listSnapshots(repository);
            List<List<String>> rows = new ArrayList<>(List.of(
                    List.of("SCHEDULE", "SNAPSHOT", "TAKEN", "REVISION", "UP TO", "EARLIEST", "LATEST", "VERIFIED")));
            Map<String, RecoveryPointResolver> points = new HashMap<>();
            List<String> warnings = new ArrayList<>();
            for (Run run : runs) {
                long revision = SnapshotMetadata.of(run).revision();
                RecoveryPointResolver.RestorableRange range = points.computeIfAbsent(
                                run.id().series(), series -> new RecoveryPointResolver(repository, series))
                        .restorableRange(run);
                range.damage()
                        .ifPresent(damage -> warnings.add("Warning: %s %s: %s"
                                .formatted(
                                        EtcdSnapshotOption.scheduleName(run),
                                        run.id().name(),
                                        damage)));
                rows.add(List.of(
                        EtcdSnapshotOption.scheduleName(run),
                        run.id().name(),
                        run.started().truncatedTo(ChronoUnit.SECONDS).toString(),
                        Long.toString(revision),
                        Long.toString(range.revision()),
                        range.earliest().toString(),
                        range.latest().toString(),
                        run.isVerified() ? "yes" : "no"));
            }
            out.print(RunTable.format(rows, runs));
            out.flush();
            warnings.forEach(spec.commandLine().getErr()::println);
            spec.commandLine().getErr().flush();
        }
    }
}
