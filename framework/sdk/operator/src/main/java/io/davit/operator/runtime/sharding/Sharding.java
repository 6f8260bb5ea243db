package io.davit.operator.runtime.sharding;

import io.davit.operator.runtime.leaderelection.LeaderElection;
import io.davit.operator.runtime.leaderelection.Leadership;
import io.davit.operator.runtime.leaderelection.LeaseHolder;
import io.davit.operator.runtime.leaderelection.LeaseTimes;
import io.davit.operator.runtime.schedule.Platform;
import io.davit.operator.runtime.sharding.ShardTable.Replica;
import java.util.function.BiFunction;

/**
 * A replica's membership among the sharded replicas of an operator. One of them is also the leader, which runs the
 * controllers that are not sharded.
 *
 * <p>A term ends at the renew deadline, as in leader election. The replica then drops all its shards, and starts a new
 * term only after the reconciliations of the previous one have returned.
 */
public final class Sharding implements Leadership {

    private final LocalShards localShards = new LocalShards(Shards.NONE, this::hasLease);
    private final ShardedWork work;
    private final Runnable onStartLeading;
    private final Runnable onStopLeading;
    private final LeaderElection election;
    private final ShardLoader loader;
    private final Thread loaderThread;
    private volatile boolean joined;
    private volatile boolean leader;
    private volatile int replicaCount;

    /**
     * @param identity distinct for each replica
     * @param electionFactory creates the election for a holder, and with a callback for the end of a term
     * @param onStartLeading called when this replica begins to lead
     * @param onStopLeading called when it no longer does
     */
    public Sharding(
            String identity,
            LeaseTimes times,
            Platform platform,
            BiFunction<LeaseHolder, Runnable, LeaderElection> electionFactory,
            ShardedWork work,
            Runnable onStartLeading,
            Runnable onStopLeading) {
        this.work = work;
        this.onStartLeading = onStartLeading;
        this.onStopLeading = onStopLeading;
        this.election = electionFactory.apply(
                new ShardMember(identity, times, platform::nanoTime, localShards, work, new MembershipListener()),
                this::onLeaseLost);
        this.loader = new ShardLoader(localShards, work);
        this.loaderThread = platform.newThread(Platform.ThreadType.VIRTUAL, "shard-loader", loader);
    }

    public LocalShards shards() {
        return localShards;
    }

    @Override
    public void start() {
        loaderThread.start();
        election.start();
    }

    /** Returns whether this replica may act on its shards. Checked before each write of a sharded operator. */
    public boolean hasLease() {
        return joined && election.isLeading();
    }

    @Override
    public boolean isLeading() {
        return leader && hasLease();
    }

    /** Returns the number of replicas at the last renewal, or 0 if this replica is not among them. */
    public int replicaCount() {
        return replicaCount;
    }

    /** Returns whether this replica reconciles all the shards that it owns, and has evicted the others. */
    public boolean isInSyncWithAssignment() {
        return localShards.isInSyncWithAssignment();
    }

    /** Releases the shards, and also the Lease if this is the last replica. */
    @Override
    public void close() {
        loaderThread.interrupt();
        election.close();
    }

    ShardLoader loader() {
        return loader;
    }

    private void onLeaseLost() {
        joined = false;
        replicaCount = 0;
        localShards.setOwnedShards(Shards.NONE);
        work.suspend();
        setLeader(false);
    }

    private void setLeader(boolean leads) {
        if (leads != leader) {
            leader = leads;
            (leads ? onStartLeading : onStopLeading).run();
        }
    }

    /** The election serializes {@link #onRenewed} with {@link #onLeaseLost}. */
    private final class MembershipListener implements ShardMember.Listener {

        @Override
        public boolean isMember() {
            return joined;
        }

        @Override
        public void onRenewed(Replica entry, int count) {
            if (!joined) {
                if (!localShards.isIdle()) {
                    return; // the previous term ended during this renewal
                }
                joined = true;
                work.resume();
            }
            replicaCount = count;
            localShards.setOwnedShards(entry.shards());
            setLeader(entry.leader());
        }
    }
}
