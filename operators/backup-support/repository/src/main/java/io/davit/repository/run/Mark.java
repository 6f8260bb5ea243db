package io.davit.repository.run;

import io.davit.repository.blobstore.Place;
import io.davit.repository.blobstore.Place.Stored;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;

/** A writer's mark: as long as it is there, nothing is deleted that the writer may have found. */
public final class Mark {

    private static final Duration SIGN_OF_LIFE = Duration.ofHours(1);
    private static final byte[] NOTHING_MORE = {'\n'};

    private final Place place;
    private final Slot slot;
    private final InstantSource clock;
    private Instant last;
    private long signs;

    private Mark(Place place, Slot slot, InstantSource clock) {
        this.place = place;
        this.slot = slot;
        this.clock = clock;
        this.last = clock.instant();
    }

    public static Mark leave(Place place, Slot slot, InstantSource clock) {
        place.create(slot.mark(), NOTHING_MORE);
        return new Mark(place, slot, clock);
    }

    /** Says once an hour that the writer goes on. */
    synchronized void goOn() {
        Instant now = clock.instant();
        if (now.isBefore(last) || !now.isBefore(last.plus(SIGN_OF_LIFE))) {
            last = now;
            signs++;
            place.create(slot.signOfLife(signs), NOTHING_MORE);
        }
    }

    /** When the run is decided. */
    public static void remove(Place place, Slot slot) {
        for (Stored file : place.list(slot.mark()).reversed()) {
            place.delete(file.name());
        }
    }
}
