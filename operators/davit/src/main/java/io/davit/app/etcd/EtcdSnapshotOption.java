package io.davit.app.etcd;

import io.davit.app.cli.CommandException;
import io.davit.etcd.repository.RecoveryPoint;
import io.davit.etcd.repository.RecoveryPointResolver;
import io.davit.etcd.repository.RecoveryTarget;
import io.davit.etcd.repository.SnapshotMetadata;
import io.davit.etcd.repository.SnapshotSeries;
import io.davit.repository.Repository;
import io.davit.repository.error.RepositoryException;
import io.davit.repository.run.Run;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Parameters;

/** The options that select an etcd snapshot. */
final class EtcdSnapshotOption {

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "SCHEDULE",
            description =
                    "The name of the EtcdSnapshotSchedule, or NAMESPACE/NAME. For an unscheduled EtcdSnapshot, use "
                            + "NAMESPACE/snapshot/NAME (default: the only schedule).")
    private @Nullable String schedule;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "SNAPSHOT",
            description = "The name of the EtcdSnapshot (default: the newest verified one).")
    private @Nullable String snapshotName;

    /** Returns all etcd snapshots in a repository, newest first. */
    static List<Run> listSnapshots(Repository repository) {
        return repository.readableRuns().stream()
                .filter(SnapshotMetadata::isSnapshot)
                .toList();
    }

    /** Returns the schedule's name as given on the command line. */
    static String scheduleName(Run run) {
        return SnapshotSeries.displayName(run.id().series());
    }

    /** Returns the state to restore: up to a revision or a time, or else the latest. */
    RecoveryPoint findRecoveryPoint(Repository repository, @Nullable Long revision, @Nullable Instant time)
            throws IOException {
        return new RecoveryPointResolver(repository, resolveSnapshotSeries(repository))
                .find(new RecoveryTarget(snapshotName, revision, time), Instant.now());
    }

    private String resolveSnapshotSeries(Repository repository) {
        List<Run> runs = listSnapshots(repository);
        Set<String> names =
                runs.stream().map(EtcdSnapshotOption::scheduleName).collect(Collectors.toCollection(TreeSet::new));
        if (schedule == null && names.size() > 1) {
            throw new CommandException(
                    "the location has snapshots of several schedules: specify one of " + String.join(", ", names));
        }
        String desired = schedule == null || schedule.contains("/") ? schedule : "default/" + schedule;
        return runs.stream()
                .filter(run -> desired == null || scheduleName(run).equals(desired))
                .findFirst()
                .map(run -> run.id().series())
                .orElseThrow(() -> new CommandException("no snapshots of %s found in this location: %s"
                        .formatted(
                                desired == null ? "etcd" : desired,
                                repository.findCorruption().stream()
                                        .findFirst()
                                        .map(RepositoryException::getMessage)
                                        .orElse("see davit etcd list"))));
    }
}
