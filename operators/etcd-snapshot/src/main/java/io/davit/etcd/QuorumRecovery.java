package io.davit.etcd;

import io.davit.crds.etcd.EtcdRestore;
import io.davit.etcd.datadir.InitialCluster;
import io.davit.etcd.member.EtcdException;
import io.davit.etcd.repository.EtcdSnapshotRepository;
import io.davit.etcd.repository.RecordedRevisions;
import io.davit.etcd.repository.RecoveryPoint;
import io.davit.etcd.repository.RecoveryPointResolver;
import io.davit.etcd.repository.RecoveryTarget;
import io.davit.etcd.repository.SnapshotSeries;
import io.davit.locations.command.DataMover;
import io.davit.locations.location.LocationResolver;
import io.davit.repository.Repository;
import io.davit.repository.run.RunId;
import io.davit.storage.restore.RestoredRevisions;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Recovers a cluster that has lost quorum, by writing new data directories for all members from a snapshot and the
 * subsequent changes. After a crash, it resumes with the same snapshot and the remaining members.
 *
 * <p>It never starts or stops etcd, because it cannot know what manages the members.
 */
final class QuorumRecovery {

    /** What the members of a restore got whose status has no continued revision. */
    private static final long EARLIER_RELEASE_BUMP = 1_000_000_000;

    private final KubernetesClient client;
    private final DataMover dataMover;
    private final LocationResolver locationResolver;
    private final Path scratchDirectory;
    private final Semaphore snapshotReadPermit;
    private final InstantSource clock;

    /**
     * @param snapshotReadPermit serializes the tasks that read entire snapshots or change logs
     */
    QuorumRecovery(
            KubernetesClient client,
            DataMover dataMover,
            LocationResolver locationResolver,
            Path scratchDirectory,
            Semaphore snapshotReadPermit,
            InstantSource clock) {
        this.client = client;
        this.dataMover = dataMover;
        this.locationResolver = locationResolver;
        this.scratchDirectory = scratchDirectory;
        this.snapshotReadPermit = snapshotReadPermit;
        this.clock = clock;
    }

    /** Stores a status for later attempts. */
    interface StatusCheckpointer {
        void save(EtcdRestore.Status status) throws InterruptedException;
    }

    EtcdRestore.Status rebuildCluster(EtcdRestore restore, StatusCheckpointer checkpoint)
            throws IOException, InterruptedException {
        EtcdRestore.Spec spec = restore.getSpec();
        EtcdRestore.Status before = restore.getStatus();
        InitialCluster members = initialCluster(restore);
        try (Repository repository = locationResolver.open(restore.getMetadata().getNamespace(), spec.locationRef())) {
            Plan plan = plan(repository, restore, members);
            EtcdSnapshotRepository snapshotRepository = new EtcdSnapshotRepository(repository, scratchDirectory, clock);
            List<String> done = new ArrayList<>(restoredMembers(before));
            for (EtcdRestore.Member member : spec.members()) {
                if (!done.contains(member.name())) {
                    // A later attempt must restore the remaining members to the same revision.
                    String step = "restoring member " + member.name();
                    if (before == null || !step.equals(before.progress())) {
                        checkpoint.save(status(step, plan, done));
                    }
                    restoreMember(restore, member, plan, snapshotRepository);
                    done.add(member.name());
                }
            }
            return status("restored: start etcd, then the API servers", plan, done);
        } catch (EtcdException e) {
            throw SnapshotTask.translateException(e);
        }
    }

    /**
     * What every member gets.
     *
     * @param recordedRevision the continued revision for the status; null if an earlier release began the restore
     */
    private record Plan(
            RecoveryPoint point,
            InitialCluster cluster,
            @Nullable Long recordedRevision,
            String state) {

        long continuedRevision() {
            return recordedRevision == null ? point.revision() + EARLIER_RELEASE_BUMP : recordedRevision;
        }
    }

    /** Returns the plan. Once the restore has started, this is the one in the status. */
    private Plan plan(Repository repository, EtcdRestore restore, InitialCluster members)
            throws IOException, InterruptedException {
        EtcdRestore.Status before = restore.getStatus();
        RecoveryPoint point = resolveRecoveryPoint(repository, restore);
        if (before == null || before.revision() == null) {
            long continued = RestoredRevisions.continueEtcdAfter(
                    Math.max(point.revision(), RecordedRevisions.highest(repository)), 1, clock.instant());
            String warning = point.warningFor(restore.getSpec().toTime())
                    .map(". Warning: "::concat)
                    .orElse("");
            return plan(point, members, continued, point.time().describe() + warning);
        }
        String state =
                Objects.requireNonNullElse(before.restoredState(), point.time().describe());
        return before.continuedRevision() == null
                ? new Plan(point, members, null, state)
                : plan(point, members, before.continuedRevision(), state);
    }

    private static Plan plan(RecoveryPoint point, InitialCluster members, long continued, String state) {
        return new Plan(
                point,
                new InitialCluster(members.peers(), point.clusterToken(members.token(), continued)),
                continued,
                state);
    }

    private void restoreMember(
            EtcdRestore restore, EtcdRestore.Member member, Plan plan, EtcdSnapshotRepository snapshotRepository)
            throws IOException, InterruptedException {
        RecoveryPoint point = plan.point();
        // Fail before reading anything large.
        try (MemberVolume volume = MemberVolume.open(client, dataMover, restore, member)) {
            if (volume.isRestored(point.revision())) {
                return;
            }
            volume.rejectIfAlreadyRestored();
            // Prevent the changes from being merged concurrently.
            snapshotReadPermit.acquire();
            try {
                snapshotRepository.restore(
                        point.run(),
                        Optional.of(point.revision()),
                        plan.cluster(),
                        member.name(),
                        plan.continuedRevision() - point.revision(),
                        volume::write);
            } finally {
                snapshotReadPermit.release();
            }
            volume.markRestored(point.revision());
        }
    }

    private static List<String> restoredMembers(EtcdRestore.@Nullable Status status) {
        return status == null || status.members() == null ? List.of() : status.members();
    }

    /**
     * Returns the initial cluster. It differs for each EtcdRestore, so that members of different restores never
     * communicate.
     */
    private static InitialCluster initialCluster(EtcdRestore restore) {
        try {
            return InitialCluster.parse(
                    restore.getSpec().members().stream()
                            .flatMap(member -> member.peerURLs().stream().map(url -> member.name() + "=" + url))
                            .collect(Collectors.joining(",")),
                    restore.getMetadata().getUid());
        } catch (EtcdException e) {
            throw SnapshotTask.translateException(e);
        }
    }

    /**
     * Returns the recovery point. Once the restore has started, this is the one in the status, because all members must
     * get the same.
     */
    private RecoveryPoint resolveRecoveryPoint(Repository repository, EtcdRestore restore)
            throws IOException, InterruptedException {
        EtcdRestore.Spec spec = restore.getSpec();
        EtcdRestore.Status before = restore.getStatus();
        String namespace = restore.getMetadata().getNamespace();
        String series = spec.schedule() == null
                ? SnapshotSeries.ofManualSnapshot(namespace, Objects.requireNonNull(spec.snapshot()))
                : SnapshotSeries.ofSchedule(namespace, spec.schedule());
        String snapshotName = spec.snapshot() == null
                ? null
                : repository.resolveRunId(new RunId(series, spec.snapshot())).name();
        RecoveryTarget target = new RecoveryTarget(
                before != null && before.snapshot() != null ? before.snapshot() : snapshotName,
                before != null && before.revision() != null ? before.revision() : spec.toRevision(),
                spec.toTime());
        snapshotReadPermit.acquire();
        try {
            return new RecoveryPointResolver(repository, series).find(target, clock.instant());
        } finally {
            snapshotReadPermit.release();
        }
    }

    private static EtcdRestore.Status status(String progress, Plan plan, List<String> members) {
        return new EtcdRestore.Status(
                progress,
                plan.point().run().id().name(),
                plan.point().revision(),
                List.copyOf(members),
                null,
                null,
                null,
                plan.recordedRevision(),
                plan.state());
    }
}
