package io.davit.storage.postgresql;

import java.util.stream.Stream;

/**
 * The latest row that this process has seen. Every statement verifies it, and fails as {@link FailureKind#MOVED}.
 *
 * @param writtenAt tells it apart from a row that a restored database has given the same revision
 * @param serverStartedAt the server on which it was last verified; another one must first be {@linkplain Restores
 *     checked for a restore}
 */
record Position(long revision, long writtenAt, long serverStartedAt) {

    /** Verifies nothing. */
    static final Position NONE = new Position(0, 0, 0);

    /** The first two arguments of the schema's routines. On another server, the second one matches no row. */
    static final String ARGUMENTS = "?, CASE WHEN " + ServerState.STARTED_AT + " = ? THEN ?::bigint END";

    /** Returns the parameters of a statement that starts with the {@link #ARGUMENTS}. */
    Object[] and(Object... parameters) {
        return Stream.concat(Stream.of(revision, serverStartedAt, writtenAt), Stream.of(parameters))
                .toArray();
    }

    Position on(Origin origin) {
        return new Position(revision, writtenAt, origin.serverStartedAt());
    }
}
