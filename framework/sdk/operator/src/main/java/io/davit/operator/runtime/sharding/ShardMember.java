package io.davit.operator.runtime.sharding;

import io.davit.operator.cache.Key;
import io.davit.operator.runtime.leaderelection.LeaseHolder;
import io.davit.operator.runtime.leaderelection.LeaseTimes;
import io.davit.operator.runtime.sharding.ShardTable.Replica;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Maintains this replica's entry in the {@link ShardTable} with each renewal of the Lease.
 *
 * <p>A replica releases a shard locally before it writes that to the table, and uses a shard only after the API server
 * has accepted its claim. It claims only unassigned shards, and removes another replica only after that replica's entry
 * has been unchanged for its lease duration. The group holds the Lease under one identity, which excludes a replica
 * that uses leader election for the same Lease.
 */
final class ShardMember implements LeaseHolder {

    static final String GROUP_HOLDER_IDENTITY = "sharded-replicas";

    /** When a replica's renewal counter was first seen with this value, on the local monotonic clock. */
    private record ObservedRenewal(long renewalCount, long observedAtNanos) {}

    private final String identity;
    private final LeaseTimes leaseTimes;
    private final LongSupplier nanoTime;
    private final LocalShards localShards;
    private final ShardedWork work;
    private final Listener listener;
    private final Map<String, ObservedRenewal> lastRenewalByReplica = new HashMap<>();
    private Set<String> lastSeenReplicas = Set.of();
    private long lastReplicaJoinNanos;
    private long renewalCount;
    private ShardTable proposedTable = ShardTable.EMPTY;

    /** The replica's view of its term. */
    interface Listener {

        /** Returns whether the replica has been in the table without interruption since its last renewal. */
        boolean isMember();

        /** Called after each successful renewal. */
        void onRenewed(Replica entry, int replicas);
    }

    ShardMember(
            String identity,
            LeaseTimes leaseTimes,
            LongSupplier nanoTime,
            LocalShards localShards,
            ShardedWork work,
            Listener listener) {
        this.identity = identity;
        this.leaseTimes = leaseTimes;
        this.nanoTime = nanoTime;
        this.localShards = localShards;
        this.work = work;
        this.listener = listener;
    }

    @Override
    public String identity() {
        return GROUP_HOLDER_IDENTITY;
    }

    /** Nobody renews a Lease whose table is invalid, so it expires like that of another holder. */
    @Override
    public boolean holds(Lease lease) {
        return LeaseHolder.super.holds(lease) && ShardTable.readFrom(lease).isPresent();
    }

    @Override
    public boolean addReplicaState(Lease lease, boolean renewal) {
        ShardTable table =
                renewal ? withoutExpiredReplicas(ShardTable.readFrom(lease).orElseThrow()) : ShardTable.EMPTY;
        Replica before = table.replicas().get(identity);
        if (listener.isMember()
                ? before == null
                        || !localShards.ownedShards().minus(before.shards()).isEmpty()
                : !localShards.isIdle()) {
            // This replica was removed, or a reconciliation of its previous term could still write.
            return false;
        }
        Shards owned = before == null ? Shards.NONE : before.shards();
        boolean leader = (before != null && before.leader()) || !table.hasLeader();
        int seconds = Math.toIntExact(Math.ceilDiv(leaseTimes.leaseDuration().toMillis(), 1000));
        table = table.withReplica(identity, new Replica(owned, leader, ++renewalCount, seconds));
        proposedTable =
                table.withReplica(identity, new Replica(rebalance(table, owned), leader, renewalCount, seconds));
        proposedTable.writeTo(lease);
        return true;
    }

    @Override
    public void onLeaseWritten() {
        listener.onRenewed(
                proposedTable.replicas().getOrDefault(identity, new Replica(Shards.NONE, false, 0, 0)),
                proposedTable.replicas().size());
    }

    /** The entry of a replica that is still reconciling is left to expire. */
    @Override
    public boolean removeReplicaState(Lease lease) {
        if (!localShards.isIdle()) {
            return false;
        }
        ShardTable rest = ShardTable.readFrom(lease).orElseThrow().withoutReplicas(identity::equals);
        rest.writeTo(lease);
        return rest.replicas().isEmpty();
    }

    @Override
    public String startedLeadingMessage() {
        return identity + " joined the sharded replicas";
    }

    @Override
    public String stoppedLeadingMessage() {
        return identity + " gave up its shards";
    }

    private ShardTable withoutExpiredReplicas(ShardTable table) {
        long now = nanoTime.getAsLong();
        lastRenewalByReplica.keySet().retainAll(table.replicas().keySet());
        Map<String, Boolean> expired = new HashMap<>();
        table.replicas().forEach((other, replica) -> {
            ObservedRenewal last = lastRenewalByReplica.merge(
                    other,
                    new ObservedRenewal(replica.renewalCount(), now),
                    (old, fresh) -> old.renewalCount() == fresh.renewalCount() ? old : fresh);
            long duration = Duration.ofSeconds(replica.leaseDurationSeconds()).toNanos();
            expired.put(other, !other.equals(identity) && now - last.observedAtNanos() >= duration);
        });
        return table.withoutReplicas(other -> expired.getOrDefault(other, false));
    }

    private Shards rebalance(ShardTable table, Shards owned) {
        int missing = table.shardQuota(identity) - owned.size();
        if (isWaitingForPeers(table)) {
            return owned;
        }
        return missing >= 0
                ? owned.plus(Shards.of(table.unassignedShards().stream().limit(missing)))
                : owned.minus(releaseShards(owned, -missing));
    }

    /** Replicas that start together wait for each other, so that the first does not load all resources. */
    private boolean isWaitingForPeers(ShardTable table) {
        long now = nanoTime.getAsLong();
        if (!lastSeenReplicas.containsAll(table.replicas().keySet()) || !listener.isMember()) {
            lastReplicaJoinNanos = now;
        }
        lastSeenReplicas = Set.copyOf(table.replicas().keySet());
        return table.unassignedShards().equals(Shards.ALL)
                && now - lastReplicaJoinNanos
                        < leaseTimes.retryPeriod().multipliedBy(2).toNanos();
    }

    /** Returns up to {@code count} shards in which nothing runs any more. One whose background task does not stop is kept. */
    private Shards releaseShards(Shards owned, int count) {
        Shards closed = localShards.releaseIdleShards(owned, count, shardsOf(work.resourcesBlockingHandoff()));
        work.interruptBackgroundTasks(closed::contains, leaseTimes.retryPeriod().dividedBy(4));
        return closed.minus(shardsOf(work.resourcesWithBackgroundTasks()));
    }

    private static Shards shardsOf(Stream<Key> resources) {
        return Shards.of(resources.mapToInt(Shards::shardOf));
    }
}
