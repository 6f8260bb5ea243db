package io.davit.locations.command;

import io.davit.locations.CapacityException;
import io.davit.repository.transfer.Parallel;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Runs transfers in parallel. A quota or a node may have capacity for only one, so those that find none are repeated one by one. */
public final class ParallelTransfers {

    private static final int MAX_QUOTA_ATTEMPTS = 20;

    private ParallelTransfers() {}

    /**
     * @param retryOrder the order of the repetitions
     * @param onNoCapacity receives each item for which there is no capacity even on its own
     */
    public static <T> void run(
            int parallelism,
            List<T> items,
            Comparator<T> retryOrder,
            Consumer<T> transfer,
            BiConsumer<T, CapacityException> onNoCapacity) {
        if (parallelism == 1 || items.size() == 1) {
            items.forEach(item -> attempt(item, transfer).ifPresent(failure -> onNoCapacity.accept(item, failure)));
            return;
        }
        List<T> deferred = new CopyOnWriteArrayList<>();
        Parallel.forEach(parallelism, items, item -> attempt(item, transfer).ifPresent(_ -> deferred.add(item)));
        deferred.sort(retryOrder);
        // The quota controller takes a moment to notice the deletions of the last successful transfer.
        int attempts = 0;
        for (T item : deferred) {
            Optional<CapacityException> failure = attempt(item, transfer);
            while (failure.isPresent()
                    && failure.get().limit() == CapacityException.Limit.QUOTA
                    && attempts++ < MAX_QUOTA_ATTEMPTS) {
                ExecPods.sleepPollInterval();
                failure = attempt(item, transfer);
            }
            if (failure.isPresent()) {
                onNoCapacity.accept(item, failure.get());
            } else {
                attempts = 0;
            }
        }
    }

    private static <T> Optional<CapacityException> attempt(T item, Consumer<T> transfer) {
        try {
            transfer.accept(item);
            return Optional.empty();
        } catch (CapacityException e) {
            return Optional.of(e);
        }
    }
}
