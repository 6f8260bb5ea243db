package io.davit.operator.runtime.reconcile.diagnosis;

import io.davit.operator.cache.Key;
import io.davit.operator.runtime.reconcile.component.Component;
import io.davit.operator.runtime.schedule.Platform;
import io.davit.operator.runtime.workqueue.WorkerPool;
import java.time.Duration;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;

/**
 * Runs an operator's looks at pods outside of its reconciliations. However many resources are not ready, the looks occupy
 * no worker and have at most two requests in flight. Namespaces take turns.
 */
public final class PodLooks implements Component {

    /** With two, one request that hangs does not stop the others. */
    private static final int MAX_CONCURRENT_LOOKS = 2;

    private final String name;
    private final WorkerPool pool;
    private BiConsumer<Key, String> enqueueListener = (resource, reason) -> {};

    public PodLooks(String operatorName, Platform platform) {
        this.name = operatorName + " pods";
        this.pool = new WorkerPool(MAX_CONCURRENT_LOOKS, platform);
        pool.resume();
    }

    /** @param enqueue receives the resource to enqueue and the reason */
    public void setEnqueueListener(BiConsumer<Key, String> enqueue) {
        enqueueListener = enqueue;
    }

    /** @param look returns whether it has news for the resource */
    void submit(Key resource, BooleanSupplier look) {
        pool.submit(name, resource, () -> {
            if (look.getAsBoolean()) {
                enqueueListener.accept(resource, "its pods were inspected");
            }
        });
    }

    @Override
    public boolean isIdle() {
        return pool.isIdle();
    }

    /** Discards the queued looks. A running one only reads, so nothing waits for it. */
    @Override
    public void close() {
        pool.stop(Duration.ZERO);
    }
}
