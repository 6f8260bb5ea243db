package io.davit.controllers.workloads.daemonsets;

import io.davit.operator.runtime.workqueue.Backoff;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Delays the replacement of pods that keep failing on a node. Without it, a kubelet that rejects a pod and the controller would loop at full speed. */
final class FailureBackoff {

    private static final Duration INITIAL_BACKOFF = Duration.ofSeconds(1);
    private static final Duration MAX_BACKOFF = Duration.ofMinutes(15);

    private record BackoffKey(String uid, long generation, String node) {}

    private final Backoff<BackoffKey> backoff = new Backoff<>(INITIAL_BACKOFF, MAX_BACKOFF, 2);
    private final Map<BackoffKey, Instant> backoffExpiries = new HashMap<>();

    /** Returns the end of the current delay. If there is none, the caller replaces the failed pod, and the next delay begins. */
    synchronized Optional<Instant> checkOrStartBackoff(DaemonSet set, String node, Instant now) {
        removeExpiredBefore(now.minus(MAX_BACKOFF));
        BackoffKey key =
                new BackoffKey(set.getMetadata().getUid(), set.getMetadata().getGeneration(), node);
        Optional<Instant> end = Optional.ofNullable(backoffExpiries.get(key)).filter(now::isBefore);
        if (end.isEmpty()) {
            backoffExpiries.put(key, now.plus(backoff.nextDelay(key)));
        }
        return end;
    }

    private void removeExpiredBefore(Instant limit) {
        backoffExpiries.entrySet().stream()
                .filter(entry -> entry.getValue().isBefore(limit))
                .map(Map.Entry::getKey)
                .toList()
                .forEach(key -> {
                    backoffExpiries.remove(key);
                    backoff.reset(key);
                });
    }
}
