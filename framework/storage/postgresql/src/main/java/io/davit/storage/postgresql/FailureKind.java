package io.davit.storage.postgresql;

import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.util.Objects;

/**
 * What an error of the database means for the store.
 *
 * @see <a href="https://www.postgresql.org/docs/current/errcodes-appendix.html">PostgreSQL error codes</a>
 */
enum FailureKind {
    /** The database may have gone back in time: it lacks this process's {@link Position}, or has another origin. */
    MOVED,
    /** The connection is broken, or a new one cannot be opened for now. */
    DISCONNECTED,
    /** The server is a standby. */
    READ_ONLY,
    /** The transaction was rolled back because of another one, such as a writer that waits for a synchronous standby. */
    CONFLICT,
    /** A part of the schema is missing, as during a restore. */
    INCOMPLETE,
    /** The statement was canceled, or the server lacks a resource. */
    INTERRUPTED,
    OTHER;

    static final String CONNECTION_FAILURE = "08006";
    static final String QUERY_CANCELED = "57014";
    static final String NO_DATA_FOUND = "P0002";

    static FailureKind of(SQLException failure) {
        // The pool reports the state of its last attempt to connect, whatever that was.
        if (failure instanceof SQLTransientConnectionException) {
            return DISCONNECTED;
        }
        String state = Objects.requireNonNullElse(failure.getSQLState(), CONNECTION_FAILURE);
        return switch (state) {
            case "DV001", "DV002" -> MOVED;
            case "25006" -> READ_ONLY;
            case "40001", "40P01", "55P03" -> CONFLICT;
            case "3F000", "42883", "42P01", NO_DATA_FOUND -> INCOMPLETE;
            case "25P03", "25P04", "53300" -> DISCONNECTED;
            case QUERY_CANCELED -> INTERRUPTED;
            default -> ofClass(state);
        };
    }

    private static FailureKind ofClass(String state) {
        if (state.startsWith("08") || state.startsWith("57")) {
            return DISCONNECTED;
        }
        return state.startsWith("53") ? INTERRUPTED : OTHER;
    }

    /** Returns whether such an error is only raised before a commit. */
    boolean precedesCommit() {
        return this == MOVED || this == READ_ONLY || this == CONFLICT || this == INCOMPLETE;
    }
}
