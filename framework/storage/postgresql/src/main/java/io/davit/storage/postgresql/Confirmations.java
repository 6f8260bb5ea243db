package io.davit.storage.postgresql;

import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Keeps this process from showing a revision that a failover to a synchronous standby could lose.
 *
 * <p>A commit becomes visible without the standby's confirmation if its wait is canceled or the server restarts. A later
 * commit that is confirmed proves that the standby has all earlier ones.
 */
final class Confirmations {

    /** A row lock is the smallest change that PostgreSQL replicates. This one blocks no write. */
    private static final String COMMIT = Session.readCommitted("""
            SELECT FROM "davit".store_versions WHERE revision = %d FOR KEY SHARE;
            SET LOCAL client_min_messages = warning;
            SELECT set_config('synchronous_commit', 'on', true) WHERE current_setting('synchronous_commit') IN ('off', 'local')""".formatted(Origin.ROW));

    private final AtomicLong confirmed = new AtomicLong();

    /** Records a revision whose commit has returned without a warning. */
    void add(long revision) {
        confirmed.accumulateAndGet(revision, Math::max);
    }

    /** Returns once the standbys have a revision that the session has read. */
    void await(Session session, Head head, long revision) throws SQLException {
        if (head.synchronous() && revision > confirmed.get()) {
            session.commit(COMMIT, row -> true);
            add(head.latest());
        }
    }
}
