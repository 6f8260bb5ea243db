package io.davit.etcdfile;

/**
 * A problem found in a snapshot.
 *
 * @param message one sentence that names the file and the location
 */
public record Finding(Kind kind, String message) {

    /** The machine-readable type of the problem. */
    public enum Kind {
        /** The file is not an etcd database, or its meta pages are missing. */
        NOT_A_SNAPSHOT,
        /** The file is truncated. */
        CUT_OFF,
        /**
         * The trailing SHA-256 checksum is missing, so the content cannot be verified. etcd does not restore such a
         * file.
         */
        NO_CHECKSUM,
        /** The content does not match the trailing SHA-256 checksum. etcd does not restore such a file. */
        WRONG_CHECKSUM,
        /** The database's page structure is inconsistent. */
        STRUCTURE,
        /** The revision history of a key is inconsistent. */
        HISTORY,
        /** The operating system could not read the file. */
        UNREADABLE
    }
}
