package io.davit.operator.runtime.sharding;

import io.davit.operator.cache.Key;
import io.davit.operator.runtime.leaderelection.NotLeadingException;
import java.util.Arrays;
import java.util.Comparator;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;

/**
 * The state of each shard in this replica, and the gate through which reconciliations start.
 *
 * <p>A shard is <em>owned</em> once the Lease assigns it to this replica, <em>cached</em> while the informers keep its
 * objects, and <em>active</em> once they have been listed after the assignment. Only the resources of active shards
 * are reconciled, and a shard is released only while none of them is.
 */
public final class LocalShards {

    private final BooleanSupplier hasLease;
    private final int[] reconcileCountByShard = new int[Shards.SHARD_COUNT];
    private final Semaphore changes = new Semaphore(0);
    private Shards ownedShards;
    private Shards loadingShards = Shards.NONE;
    private volatile Shards cachedShards;
    private volatile Shards activeShards;

    /** @param hasLease whether this replica has renewed the Lease recently enough to act */
    LocalShards(Shards initial, BooleanSupplier hasLease) {
        this.hasLease = hasLease;
        this.ownedShards = initial;
        this.cachedShards = initial;
        this.activeShards = initial;
    }

    /** Returns the state of a replica that is not sharded: every shard is always active. */
    public static LocalShards unsharded() {
        return new LocalShards(Shards.ALL, () -> true);
    }

    /** Returns whether the informers keep this resource and its dependents. */
    public boolean isCached(Key resource) {
        return cachedShards.contains(resource);
    }

    /** Returns whether this replica reconciles the resource. */
    public boolean isActive(Key resource) {
        return activeShards.contains(resource);
    }

    /** Returns the number of shards whose resources this replica reconciles. */
    public int activeShardCount() {
        return activeShards.size();
    }

    /**
     * Runs a reconciliation if the resource's shard is active, and keeps the shard in this replica until it returns.
     *
     * @return false if the shard is not active. Its resources are enqueued again if it becomes active.
     * @throws NotLeadingException if the renew deadline has passed, as after a pause of the process
     */
    public boolean runIfActive(Key resource, Runnable reconciliation) {
        int shard = Shards.shardOf(resource);
        if (!tryBeginReconcile(shard)) {
            return false;
        }
        try {
            reconciliation.run();
            return true;
        } finally {
            endReconcile(shard);
        }
    }

    private synchronized boolean tryBeginReconcile(int shard) {
        if (!activeShards.contains(shard)) {
            return false;
        }
        if (!hasLease.getAsBoolean()) {
            throw new NotLeadingException();
        }
        reconcileCountByShard[shard]++;
        return true;
    }

    private synchronized void endReconcile(int shard) {
        if (--reconcileCountByShard[shard] == 0 && !activeShards.contains(shard)) {
            changes.release();
        }
    }

    synchronized Shards ownedShards() {
        return ownedShards;
    }

    /** Returns whether no reconciliation is running. */
    synchronized boolean isIdle() {
        return Arrays.stream(reconcileCountByShard).allMatch(count -> count == 0);
    }

    /** Returns whether exactly the owned shards are cached and active. */
    synchronized boolean isInSyncWithAssignment() {
        return activeShards.equals(ownedShards) && cachedShards.equals(ownedShards);
    }

    /** Sets the owned shards, and deactivates all others immediately. */
    synchronized void setOwnedShards(Shards shards) {
        ownedShards = shards;
        activeShards = activeShards.intersect(shards);
        loadingShards = loadingShards.intersect(shards);
        changes.release();
    }

    /**
     * Releases as many as {@code count} of the candidates in which no reconciliation is running, and returns them.
     * Inactive shards are released first, and those in {@code releaseLast} last.
     */
    synchronized Shards releaseIdleShards(Shards candidates, int count, Shards releaseLast) {
        Shards closed = Shards.of(candidates.stream()
                .filter(shard -> reconcileCountByShard[shard] == 0)
                .boxed()
                .sorted(Comparator.<Integer, Boolean>comparing(releaseLast::contains)
                        .thenComparing(shard -> activeShards.contains(shard))
                        .thenComparing(Comparator.<Integer>reverseOrder()))
                .limit(count)
                .mapToInt(Integer::intValue));
        setOwnedShards(ownedShards.minus(closed));
        return closed;
    }

    /** Blocks until the caches need to change and no reconciliation is running in an inactive shard. */
    void awaitAssignmentChange() throws InterruptedException {
        while (!canChangeCaches()) {
            changes.acquire();
            changes.drainPermits();
        }
    }

    private synchronized boolean canChangeCaches() {
        return !isInSyncWithAssignment()
                && Shards.ALL.minus(activeShards).stream().allMatch(shard -> reconcileCountByShard[shard] == 0);
    }

    /** Stops caching the inactive shards, because another replica may have changed their resources. */
    synchronized void stopCachingInactiveShards() {
        cachedShards = activeShards;
    }

    /** Starts caching the owned shards that are not cached, and returns whether there are any. */
    synchronized boolean startLoading() {
        loadingShards = ownedShards.minus(cachedShards);
        cachedShards = cachedShards.plus(loadingShards);
        return !loadingShards.isEmpty();
    }

    /** Activates and returns the shards that have been owned without interruption since {@link #startLoading}. */
    synchronized Shards finishLoading() {
        Shards loaded = loadingShards;
        activeShards = activeShards.plus(loaded);
        loadingShards = Shards.NONE;
        return loaded;
    }
}
