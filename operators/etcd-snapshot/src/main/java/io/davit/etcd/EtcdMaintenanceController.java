package io.davit.etcd;

import io.davit.crds.etcd.EtcdMaintenance;
import io.davit.etcd.maintenance.MaintenanceTask;
import io.davit.etcd.member.EtcdException;
import io.davit.etcd.member.MemberClient;
import io.davit.locations.FailureCause;
import io.davit.locations.health.PersistentFailures;
import io.davit.operator.External;
import io.davit.operator.Operator;
import io.davit.operator.Progress;
import io.davit.operator.Reported;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.Quantity;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Reconciles EtcdMaintenances: defragments etcd and clears its alarms. */
@Operator
public final class EtcdMaintenanceController {

    private static final Quantity DEFAULT_DEFRAGMENT_THRESHOLD = new Quantity("100Mi");
    private static final Duration MAINTENANCE_INTERVAL = Duration.ofMinutes(5);

    private final EtcdClientFactory clientFactory;
    private final InstantSource clock;
    private final PersistentFailures failures;

    /** The UIDs of the resources whose etcd was full at the last maintenance. */
    private final Set<String> outOfSpaceUids = ConcurrentHashMap.newKeySet();

    EtcdMaintenanceController(EtcdClientFactory clientFactory, InstantSource clock) {
        this.clientFactory = clientFactory;
        this.clock = clock;
        this.failures = new PersistentFailures(clock);
    }

    @External(keep = true, every = "5m")
    EtcdMaintenance.Status upkeep(EtcdMaintenance maintenance, Progress<EtcdMaintenance.Status> progress) {
        return failures.attempt(maintenance, () -> maintain(maintenance, progress));
    }

    @Reported
    Optional<Condition> health(EtcdMaintenance maintenance, Optional<EtcdMaintenance.Status> upkeep) {
        failures.requireNone(maintenance);
        return Optional.empty();
    }

    private EtcdMaintenance.Status maintain(EtcdMaintenance maintenance, Progress<EtcdMaintenance.Status> progress) {
        EtcdMaintenance.Spec spec = maintenance.getSpec();
        EtcdMaintenance.Status before = maintenance.getStatus();
        Instant last = before == null ? null : before.lastDefragmentTime();
        List<MemberClient> members = List.of();
        try {
            members =
                    clientFactory.createMemberClients(maintenance.getMetadata().getNamespace(), spec.etcd());
            long floor = Quantity.getAmountInBytes(
                            spec.defragmentAbove() == null ? DEFAULT_DEFRAGMENT_THRESHOLD : spec.defragmentAbove())
                    .longValue();
            MaintenanceTask.Result result = new MaintenanceTask(
                            members,
                            floor,
                            spec.endNoSpace(),
                            outOfSpaceUids.contains(maintenance.getMetadata().getUid()),
                            action -> progress.report(new EtcdMaintenance.Status(action, null, last)))
                    .run();
            failIfOutOfSpace(maintenance, result);
            return new EtcdMaintenance.Status(
                    "healthy",
                    result.members().stream()
                            .map(EtcdMaintenanceController::toMemberStatus)
                            .toList(),
                    result.defragmentedCount() == 0 ? last : clock.instant().truncatedTo(ChronoUnit.SECONDS));
        } catch (EtcdException e) {
            throw SnapshotTask.translateException(e);
        } finally {
            members.forEach(MemberClient::close);
        }
    }

    private void failIfOutOfSpace(EtcdMaintenance maintenance, MaintenanceTask.Result result) {
        String uid = maintenance.getMetadata().getUid();
        if (!result.isFull()) {
            outOfSpaceUids.remove(uid);
            return;
        }
        outOfSpaceUids.add(uid);
        throw new FailureCause(
                        "QuotaTooSmall",
                        "etcd has reached its quota, and nearly all of its database is in use: raise --quota-backend-bytes, or delete objects",
                        true)
                .toRequeueException(maintenance)
                .retryAfter(MAINTENANCE_INTERVAL);
    }

    /** Reports sizes in MiB, because every status change may itself be a write to the same etcd. */
    private static EtcdMaintenance.Member toMemberStatus(MaintenanceTask.ObservedMember observedMember) {
        return new EtcdMaintenance.Member(
                observedMember.member().endpoint(),
                observedMember.status().version(),
                observedMember.status().isLeader(),
                observedMember.status().dbSizeBytes() >> 20,
                observedMember.status().reclaimableBytes() >> 20);
    }

    @Reported
    Optional<EtcdMaintenance.Status> status(EtcdMaintenance maintenance, Optional<EtcdMaintenance.Status> upkeep) {
        return upkeep;
    }
}
