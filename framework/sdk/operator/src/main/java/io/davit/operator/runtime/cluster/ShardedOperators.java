package io.davit.operator.runtime.cluster;

import io.davit.operator.cache.Key;
import io.davit.operator.runtime.reconcile.RunningOperator;
import io.davit.operator.runtime.reconcile.SharedRuntime;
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
record ShardedOperators(Supplier<List<RunningOperator<?>>> operators, Supplier<SharedRuntime> runtime)
        implements ShardedWork {

    @Override
    public void resume() {
        operators.get().forEach(RunningOperator::startLeading);
        runtime.get().turns().open();
    }

    @Override
    public void suspend() {
        runtime.get().turns().close();
        operators.get().forEach(RunningOperator::stopLeading);
        runtime.get().asLeader().interruptAll();
    }

    @Override
    public void evict() {
        runtime.get().watches().evictShards();
    }

    @Override
    public void load() throws InterruptedException {
        runtime.get().watches().relistShards();
    }

    @Override
    public void enqueue(Predicate<Key> resources) {
        operators.get().forEach(operator -> operator.enqueue(resources));
    }

    @Override
    public Stream<Key> busyResources() {
        return operators.get().stream().flatMap(RunningOperator::busyResources);
    }

    @Override
    public Stream<Key> pinnedResources() {
        return operators.get().stream().flatMap(RunningOperator::pinnedResources);
    }

    @Override
    public void interrupt(Predicate<Key> resources, Duration timeout) {
        operators
                .get()
                .forEach(operator -> operator.interrupt(
                        resources, timeout.dividedBy(operators.get().size())));
    }
}
