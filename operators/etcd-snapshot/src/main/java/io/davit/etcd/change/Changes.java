package io.davit.etcd.change;

import java.io.IOException;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/** What happened after a snapshot, up to the revision that is wanted. */
public interface Changes {

    /** Nothing: the snapshot is all. */
    Changes NONE = new Changes() {
        @Override
        public long last() {
            return 0;
        }

        @Override
        public void each(Reader reader) {}

        @Override
        public Map<Long, Long> leases() {
            return Map.of();
        }
    };

    /** Takes one change after the other. */
    interface Reader {
        void read(Change change) throws IOException;
    }

    /** The last revision; 0 without changes. */
    long last();

    /** In the order of revisions; the first ones may be in the snapshot already. */
    void each(Reader reader) throws IOException;

    /** Leases that keys were written with: for how many seconds each was granted. */
    Map<Long, Long> leases();

    /** When the last change was received, if that was recorded. */
    default Optional<Instant> lastReceived() {
        return Optional.empty();
    }

    /** Describes why later changes that were wanted cannot be read; empty if nothing is lost. */
    default Optional<String> damage() {
        return Optional.empty();
    }
}
