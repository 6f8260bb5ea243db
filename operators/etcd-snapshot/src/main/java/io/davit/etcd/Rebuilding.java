package io.davit.etcd;

import io.davit.copies.location.Locations;
import io.davit.crds.etcd.EtcdRestore;
import io.davit.etcd.copy.Series;
import io.davit.etcd.copy.SnapshotCopies;
import io.davit.etcd.copy.SnapshotFacts;
import io.davit.etcd.datadir.InitialCluster;
import io.davit.etcd.datadir.RestoredMember;
import io.davit.etcd.member.EtcdException;
import io.davit.etcd.member.EtcdException.Reason;
import io.davit.repository.Repository;
import io.davit.repository.Run;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Writes new data for all members of a cluster that has lost its quorum, from a snapshot and the changes after it. After a crash it goes on with the same
 * snapshot, and the members that are left.
 */
final class Rebuilding {

    private final KubernetesClient client;
    private final Locations locations;
    private final Path scratch;
    private final Semaphore turn;
    private final InstantSource clock;

    /** @param turn of who reads whole snapshots or changes */
    Rebuilding(KubernetesClient client, Locations locations, Path scratch, Semaphore turn, InstantSource clock) {
        this.client = client;
        this.locations = locations;
        this.scratch = scratch;
        this.turn = turn;
        this.clock = clock;
    }

    EtcdRestore.Status rebuild(EtcdRestore restore, Consumer<EtcdRestore.Status> progress)
            throws IOException, InterruptedException {
        EtcdRestore.Spec spec = restore.getSpec();
        EtcdRestore.Status before = restore.getStatus();
        InitialCluster cluster = cluster(restore);
        try (Repository repository = locations.open(restore.getMetadata().getNamespace(), spec.locationRef())) {
            Run run = run(repository, restore);
            SnapshotCopies copies = new SnapshotCopies(repository, scratch, clock);
            List<String> done = new ArrayList<>(members(before));
            Optional<Long> revision = Optional.ofNullable(before == null ? null : before.revision())
                    .or(() -> Optional.ofNullable(spec.toRevision()));
            for (EtcdRestore.Member member : spec.members()) {
                if (!done.contains(member.name())) {
                    progress.accept(status("restores member " + member.name(), run, revision, done));
                    revision = Optional.of(restore(restore, member, run, revision, cluster, copies));
                    done.add(member.name());
                }
            }
            return status("restored: start etcd, then the API servers", run, revision, done);
        } catch (EtcdException e) {
            throw Taking.translated(e);
        }
    }

    private long restore(
            EtcdRestore restore,
            EtcdRestore.Member member,
            Run run,
            Optional<Long> until,
            InitialCluster cluster,
            SnapshotCopies copies)
            throws IOException, InterruptedException {
        // It is refused before anything large is read.
        try (MemberVolume volume = MemberVolume.open(client, restore, member)) {
            // Nobody merges the changes meanwhile.
            turn.acquire();
            try {
                return copies.restore(run, until, cluster, member.name(), RestoredMember.USUAL_RAISE, volume::write)
                        .revision();
            } finally {
                turn.release();
            }
        }
    }

    private static List<String> members(EtcdRestore.@Nullable Status status) {
        return status == null || status.members() == null ? List.of() : status.members();
    }

    /** Another one for each EtcdRestore: members of different ones shall never talk to each other. */
    private static InitialCluster cluster(EtcdRestore restore) {
        try {
            return InitialCluster.of(
                    restore.getSpec().members().stream()
                            .flatMap(member -> member.peerURLs().stream().map(url -> member.name() + "=" + url))
                            .collect(Collectors.joining(",")),
                    restore.getMetadata().getUid());
        } catch (EtcdException e) {
            throw Taking.translated(e);
        }
    }

    private static Run run(Repository repository, EtcdRestore restore) {
        EtcdRestore.Spec spec = restore.getSpec();
        EtcdRestore.Status before = restore.getStatus();
        String named = before != null && before.snapshot() != null ? before.snapshot() : spec.snapshot();
        String namespace = restore.getMetadata().getNamespace();
        String series = spec.schedule() == null
                ? Series.alone(namespace, Objects.requireNonNull(spec.snapshot()))
                : Series.ofSchedule(namespace, spec.schedule());
        return repository.runs(series).stream()
                .filter(run ->
                        named == null ? run.isVerified() : run.id().name().equals(named))
                .filter(run ->
                        spec.toRevision() == null || SnapshotFacts.of(run).revision() <= spec.toRevision())
                .findFirst()
                .orElseThrow(() -> new EtcdException(
                        Reason.NoSnapshot,
                        "the location has no %s of %s%s: see davit etcd list"
                                .formatted(
                                        named == null ? "verified snapshot" : "snapshot " + named,
                                        Series.shown(series),
                                        spec.toRevision() == null
                                                ? ""
                                                : " at or before revision " + spec.toRevision())));
    }

    private static EtcdRestore.Status status(String progress, Run run, Optional<Long> revision, List<String> members) {
        return new EtcdRestore.Status(
                progress, run.id().name(), revision.orElse(null), List.copyOf(members), null, null);
    }
}
