package io.davit.kubelet;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Collects the results of one pod sync: the Events to record and the time of the next sync. */
final class PodSyncResult {

    private final List<PodEvent> events = new ArrayList<>();
    private @Nullable Instant next;

    void addEvent(PodEvent more) {
        events.add(more);
    }

    void requeueAt(Instant time) {
        if (next == null || time.isBefore(next)) {
            next = time;
        }
    }

    List<PodEvent> events() {
        return events;
    }

    Optional<Instant> next() {
        return Optional.ofNullable(next);
    }
}
