package io.davit.storage.postgresql;

/**
 * The latest row that this process has seen.
 *
 * @param writtenAt tells it apart from a row that a restored database has given the same revision
 */
record Position(long revision, long writtenAt) {

    static final Position NONE = new Position(0, 0);
}
