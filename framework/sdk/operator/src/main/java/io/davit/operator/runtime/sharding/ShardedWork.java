package io.davit.operator.runtime.sharding;

import io.davit.operator.cache.Key;
import java.time.Duration;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The caches, work queues and background tasks that follow a replica's shards. */
public interface ShardedWork {

    /** Called when the replica's term starts, before any shard is loaded. */
    void resume();

    /** Interrupts all work without waiting, when the replica's term ends. */
    void suspend();

    /** Discards the objects and state of resources that are no longer {@linkplain LocalShards#isCached cached}. */
    void evictUncachedResources();

    /** Blocks until the caches hold the API server's current state of all {@linkplain LocalShards#isCached cached} resources. */
    void reloadCaches() throws InterruptedException;

    /** Enqueues these resources. */
    void enqueue(Predicate<Key> resources);

    /** Returns the resources that have a background task. */
    Stream<Key> resourcesWithBackgroundTasks();

    /** Returns the resources with a background task that would lose its progress, or that ignores an interrupt. */
    Stream<Key> resourcesBlockingHandoff();

    /** Interrupts the background tasks of these resources, and waits up to the timeout for them to stop. */
    void interruptBackgroundTasks(Predicate<Key> resources, Duration timeout);
}
