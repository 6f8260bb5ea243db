package io.davit.snapshot;

/**
 * Something that is wrong with a snapshot.
 *
 * @param message one sentence that names the file and the place
 */
public record Finding(Kind kind, String message) {

    /** What is wrong, for programs. */
    public enum Kind {
        /** The file is not a database of etcd, or its first pages are gone. */
        NOT_A_SNAPSHOT,
        /** The end of the file is missing. */
        CUT_OFF,
        /** There is no SHA-256 at the end, so that nobody can tell whether the bytes are right. etcd refuses to restore such a file. */
        NO_CHECKSUM,
        /** The bytes are not those that the SHA-256 at the end was made of. etcd refuses to restore such a file. */
        WRONG_CHECKSUM,
        /** Pages of the database do not fit together. */
        STRUCTURE,
        /** The revisions of a key do not follow from each other. */
        HISTORY,
        /** The operating system could not read the file. */
        UNREADABLE
    }
}
