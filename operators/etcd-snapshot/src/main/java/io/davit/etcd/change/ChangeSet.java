package io.davit.etcd.change;

import java.io.IOException;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/** The changes after a snapshot, up to a target revision. */
public interface ChangeSet {

    /** The empty change set. */
    ChangeSet NONE = new ChangeSet() {
        @Override
        public long lastRevision() {
            return 0;
        }

        @Override
        public void forEach(Visitor visitor) {}

        @Override
        public Map<Long, Long> leaseTtls() {
            return Map.of();
        }
    };

    /** Receives the changes one at a time. */
    interface Visitor {
        void visit(KeyChange change) throws IOException;
    }

    /** Returns the last revision; 0 if there are no changes. */
    long lastRevision();

    /** Visits the changes in revision order. The snapshot may already contain the first ones. */
    void forEach(Visitor visitor) throws IOException;

    /** Returns the granted TTL in seconds of each lease that keys were written with. */
    Map<Long, Long> leaseTtls();

    /** Returns when the last change was received, if that was recorded. */
    default Optional<Instant> lastReceivedAt() {
        return Optional.empty();
    }

    /** Describes why later requested changes cannot be read; empty if none are lost. */
    default Optional<String> corruptionMessage() {
        return Optional.empty();
    }
}
