package io.davit.operator.runtime.sharding;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the caches in sync with the owned shards. It has its own thread, so that a slow list never delays a Lease
 * renewal.
 */
record ShardLoader(LocalShards shards, ShardedWork work) implements Runnable {

    private static final Logger LOG = LoggerFactory.getLogger(ShardLoader.class);

    /** Runs until it is interrupted. */
    @Override
    public void run() {
        try {
            while (!Thread.currentThread().isInterrupted()) {
                shards.awaitAssignmentChange();
                syncCaches();
                LOG.info("This replica reconciles {} of {} shards", shards.activeShardCount(), Shards.SHARD_COUNT);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Evicts the inactive shards, then loads and activates the newly owned ones. */
    void syncCaches() throws InterruptedException {
        shards.stopCachingInactiveShards();
        work.evictUncachedResources();
        if (shards.startLoading()) {
            work.reloadCaches();
            work.enqueue(shards.finishLoading()::contains);
        }
    }
}
