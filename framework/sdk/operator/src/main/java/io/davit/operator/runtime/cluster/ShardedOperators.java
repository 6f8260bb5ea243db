package io.davit.operator.runtime.cluster;

import io.davit.operator.cache.Key;
import io.davit.operator.runtime.reconcile.startup.RunningOperator;
import io.davit.operator.runtime.reconcile.startup.SharedRuntime;
import io.davit.operator.runtime.sharding.ShardedWork;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Makes the annotated operators of a cluster follow this replica's shards. The operators and their runtime are supplied
 * late, because they are created with the sharding that calls this class.
 */
record ShardedOperators(Supplier<List<RunningOperator>> operators, Supplier<SharedRuntime> runtime)
        implements ShardedWork {

    @Override
    public void resume() {
        operators.get().forEach(operator -> operator.calls().acceptCalls());
        runtime.get().workerPool().resume();
    }

    @Override
    public void suspend() {
        runtime.get().workerPool().pause();
        operators.get().forEach(operator -> operator.calls().interruptAll());
        runtime.get().leaderGuard().interruptAll();
    }

    @Override
    public void evictUncachedResources() {
        runtime.get().informerFactory().evictShards();
    }

    @Override
    public void reloadCaches() throws InterruptedException {
        runtime.get().informerFactory().relistShards();
    }

    @Override
    public void enqueue(Predicate<Key> resources) {
        operators.get().forEach(operator -> operator.queue().enqueueAcquired(resources));
    }

    @Override
    public Stream<Key> resourcesWithBackgroundTasks() {
        return operators.get().stream().flatMap(operator -> operator.calls().resourcesWithCalls());
    }

    @Override
    public Stream<Key> resourcesBlockingHandoff() {
        return operators.get().stream().flatMap(operator -> operator.calls().resourcesBlockingHandoff());
    }

    @Override
    public void interruptBackgroundTasks(Predicate<Key> resources, Duration timeout) {
        operators
                .get()
                .forEach(operator -> operator.calls()
                        .cancelAll(resources, timeout.dividedBy(operators.get().size())));
    }
}
