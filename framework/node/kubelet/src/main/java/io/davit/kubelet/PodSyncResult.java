package io.davit.kubelet;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Collects the results of one pod sync: the Events to record and the time of the next sync. */
final class PodSyncResult {

    private final List<PodEvent> events = new ArrayList<>();
    private @Nullable Instant nextSyncTime;

    void addEvent(PodEvent event) {
        events.add(event);
    }

    void requeueAt(Instant time) {
        if (nextSyncTime == null || time.isBefore(nextSyncTime)) {
            nextSyncTime = time;
        }
    }

    List<PodEvent> events() {
        return events;
    }

    Optional<Instant> nextSyncTime() {
        return Optional.ofNullable(nextSyncTime);
    }
}
