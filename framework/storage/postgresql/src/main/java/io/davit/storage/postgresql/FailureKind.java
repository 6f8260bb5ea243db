package io.davit.storage.postgresql;

import java.sql.SQLException;
import java.util.Objects;

/**
 * What an error of the database means for the store.
 *
 * @see <a href="https://www.postgresql.org/docs/current/errcodes-appendix.html">PostgreSQL error codes</a>
 */
enum FailureKind {
    /** The database lacks a revision that this process has seen. */
    REWOUND,
    /** The database was restored or has failed over, and its revisions have not been advanced yet. */
    MOVED,
    /** The connection is broken, or a new one cannot be opened for now. */
    DISCONNECTED,
    /** The server is a standby. */
    READ_ONLY,
    /** Another writer has held the lock for too long, such as while it waits for a synchronous standby. */
    LOCKED,
    OTHER;

    static FailureKind of(SQLException failure) {
        // The pool's own timeout has no state.
        return switch (Objects.requireNonNullElse(failure.getSQLState(), "08000")) {
            case "DV001" -> REWOUND;
            case "DV002" -> MOVED;
            case "08000", "08001", "08003", "08006", "08007", "53300", "57P01", "57P02", "57P03" -> DISCONNECTED;
            case "25006" -> READ_ONLY;
            case "55P03" -> LOCKED;
            default -> OTHER;
        };
    }

    /** Returns whether such an error is only raised before a commit. */
    boolean precedesCommit() {
        return this != DISCONNECTED && this != OTHER;
    }
}
