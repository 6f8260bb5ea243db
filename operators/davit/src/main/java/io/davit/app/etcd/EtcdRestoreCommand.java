package io.davit.app.etcd;

import io.davit.apiserver.files.DataDirectory;
import io.davit.app.backup.RepositoryOption;
import io.davit.app.cli.CommandException;
import io.davit.app.cli.Logging;
import io.davit.app.snapshot.RevisionBumpOption;
import io.davit.etcd.datadir.InitialCluster;
import io.davit.etcd.repository.EmbeddedSnapshotRepository;
import io.davit.etcd.repository.EtcdSnapshotRepository;
import io.davit.etcd.repository.RecordedRevisions;
import io.davit.etcd.repository.RecoveryPoint;
import io.davit.etcd.repository.SnapshotMetadata;
import io.davit.repository.Repository;
import io.davit.repository.run.Run;
import io.davit.repository.run.RunReader;
import io.davit.storage.Archive;
import io.davit.storage.embedded.EmbeddedStore;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code davit etcd restore}: writes the data directory for a member of a new etcd cluster. */
@Command(
        name = "restore",
        description = "Writes the data directory of an etcd member from a snapshot and the changes recorded after it.",
        footer = {
            "",
            "For example: davit etcd restore --data-dir /var/lib/etcd",
            "For the first member of several, which prints the arguments to add for the others:",
            "             davit etcd restore --data-dir /var/lib/etcd --name m1 \\",
            "               --initial-cluster m1=https://10.0.0.1:2380,m2=https://10.0.0.2:2380,m3=https://10.0.0.3:2380"
        },
        mixinStandardHelpOptions = true)
final class EtcdRestoreCommand implements Runnable {

    @Mixin
    private EtcdSnapshotOption snapshotOption = new EtcdSnapshotOption();

    @Mixin
    private RepositoryOption repositoryOption = new RepositoryOption();

    @Option(
            names = "--data-dir",
            paramLabel = "DIR",
            required = true,
            description =
                    "The etcd data directory, which must not contain a member directory yet. For a snapshot of the "
                            + "embedded store, the --data directory of davit up.")
    private Path dataDirectory = Path.of(".");

    @Option(
            names = "--name",
            paramLabel = "NAME",
            description = "The member's name, as in etcd (default: ${DEFAULT-VALUE}).")
    private String memberName = "default";

    @Option(
            names = "--initial-cluster",
            paramLabel = "NAME=URL,…",
            description =
                    "All members and their peer URLs, as in etcd (default: only this member, at http://localhost:2380).")
    private @Nullable String initialCluster;

    @Option(
            names = "--initial-cluster-token",
            paramLabel = "TEXT",
            description =
                    "Sets the cluster apart from others that were restored to the same state. Must be the same for all members.")
    private @Nullable String initialClusterToken;

    @Option(names = "--to-revision", paramLabel = "NUMBER", description = "Omits the changes after this etcd revision.")
    private @Nullable Long toRevision;

    @Option(
            names = "--to-time",
            paramLabel = "TIME",
            description =
                    "Restores the state at this time, such as 2026-03-01T12:00:00Z, or fails if that was not recorded.")
    private @Nullable String toTime;

    @Mixin
    private RevisionBumpOption bump = new RevisionBumpOption();

    @Option(
            names = "--continue-from",
            paramLabel = "NUMBER",
            description =
                    "The revision at which the cluster continues, as printed for the first member of --initial-cluster. Required for the other members.")
    private @Nullable Long continueFrom;

    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        Logging.setVerbosity(0);
        Instant instant = targetTime();
        try (Repository repository = repositoryOption.open()) {
            RecoveryPoint point = snapshotOption.findRecoveryPoint(repository, toRevision, instant);
            long highest = Math.max(point.revision(), RecordedRevisions.highest(repository));
            long continued = continuedRevision(point, highest);
            PrintWriter out = spec.commandLine().getOut();
            if (SnapshotMetadata.of(point.run()).isFromEmbeddedStore()) {
                restoreEmbeddedStore(repository, point, continued, out);
            } else {
                restoreEtcd(repository, point, continued, out);
            }
            point.warningFor(instant).ifPresent(warning -> out.println("Warning: " + warning));
            if (continued <= highest) {
                out.printf(
                        "Warning: the location has recorded revision %d. Use --continue-from only to add a member to a cluster that was restored with the same value, because clients miss changes otherwise%n",
                        highest);
            }
            out.flush();
        } catch (IOException e) {
            throw new CommandException("cannot write to " + dataDirectory + ": " + e.getMessage(), e);
        }
    }

    private long continuedRevision(RecoveryPoint point, long highest) {
        if (continueFrom == null) {
            return SnapshotMetadata.of(point.run()).isFromEmbeddedStore()
                    ? bump.continueAfter(highest)
                    : bump.continueEtcdAfter(highest);
        }
        if (continueFrom <= point.revision() || continueFrom > RevisionBumpOption.MAX_REVISION) {
            throw new ParameterException(
                    spec.commandLine(),
                    "--continue-from must be higher than the restored revision %d, and at most %d"
                            .formatted(point.revision(), RevisionBumpOption.MAX_REVISION));
        }
        return continueFrom;
    }

    private void restoreEtcd(Repository repository, RecoveryPoint point, long continued, PrintWriter out)
            throws IOException {
        Run run = point.run();
        InitialCluster cluster = InitialCluster.parse(
                initialCluster == null ? memberName + "=http://localhost:2380" : initialCluster,
                point.clusterToken(Objects.requireNonNullElse(initialClusterToken, "restored"), continued));
        requireSameRevisionAsFirstMember(cluster);
        new EtcdSnapshotRepository(repository, dataDirectory.toAbsolutePath(), InstantSource.system())
                .restore(
                        run,
                        Optional.of(point.revision()),
                        cluster,
                        memberName,
                        continued - point.revision(),
                        dataDirectory);
        printRestored(point, out);
        out.printf("The cluster continues from revision %d%n", continued);
        SnapshotMetadata.of(run).unsupportedVersion().ifPresent(warning -> out.println("Warning: " + warning));
        if (cluster.peers().size() > 1) {
            out.printf(
                    "Restore the other members to the same point: %s %s --to-revision %d --continue-from %d%n",
                    EtcdSnapshotOption.scheduleName(run), run.id().name(), point.revision(), continued);
        }
    }

    /** Each command would read the clock at another time, and the members would then reject each other. */
    private void requireSameRevisionAsFirstMember(InitialCluster cluster) {
        String first = initialCluster == null ? memberName : initialCluster.substring(0, initialCluster.indexOf('='));
        if (continueFrom == null && !first.equals(memberName) && cluster.peers().containsKey(memberName)) {
            throw new ParameterException(
                    spec.commandLine(),
                    "all members must continue at the same revision: restore %s first, and add the arguments that it prints, including --continue-from"
                            .formatted(first));
        }
    }

    private void printRestored(RecoveryPoint point, PrintWriter out) {
        out.printf(
                "Restored revision %d from %s %s into %s%n",
                point.revision(),
                EtcdSnapshotOption.scheduleName(point.run()),
                point.run().id().name(),
                dataDirectory);
        out.println("This is the state at " + point.time().describe());
    }

    private @Nullable Instant targetTime() {
        if (toTime != null && toRevision != null) {
            throw new ParameterException(spec.commandLine(), "use --to-revision or --to-time, not both");
        }
        try {
            return toTime == null ? null : OffsetDateTime.parse(toTime).toInstant();
        } catch (DateTimeParseException e) {
            throw new ParameterException(
                    spec.commandLine(),
                    "--to-time must be a time with its zone, such as 2026-03-01T12:00:00Z, not '%s'".formatted(toTime),
                    e);
        }
    }

    /** Restores a snapshot of the embedded store into a {@code davit up} data directory. */
    private void restoreEmbeddedStore(Repository repository, RecoveryPoint point, long continued, PrintWriter out)
            throws IOException {
        Run run = point.run();
        if ((toRevision != null && toRevision != SnapshotMetadata.of(run).revision()) || initialCluster != null) {
            throw new ParameterException(
                    spec.commandLine(),
                    "%s is a snapshot of Davit's embedded store, not of etcd: omit --to-revision and --initial-cluster"
                            .formatted(run.id().name()));
        }
        try (DataDirectory data = DataDirectory.open(dataDirectory, "--data-dir")) {
            Path saved = Files.createTempDirectory(dataDirectory, "snapshot-");
            try (RunReader reader = repository.openRun(run.id());
                    InputStream content = EmbeddedSnapshotRepository.openArchive(reader)) {
                Archive.read(content, saved);
                EmbeddedStore.Restored restored = EmbeddedStore.restore(
                        saved, data.storeDirectory(), used -> Math.max(continued, bump.continueAfter(used)));
                printRestored(point, out);
                if (restored.replaced() != null) {
                    out.println("The previous data was moved to " + restored.replaced());
                }
            } finally {
                Archive.delete(saved);
            }
        }
    }
}
