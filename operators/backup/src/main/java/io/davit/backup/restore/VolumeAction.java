package io.davit.backup.restore;

import io.davit.crds.backup.Restore.ConflictPolicy;

/** What a restore does with a volume that no pod uses, once it has looked into it. */
enum VolumeAction {
    /** Writes the files, and deletes nothing. */
    FILL,
    /** Deletes the present files, then writes those of the backup. */
    REPLACE,
    /** Leaves the volume alone, with a warning. */
    KEEP,
    /** Leaves the volume alone, and fails. */
    REJECT;

    /** What a volume holds. */
    enum Content {
        EMPTY,
        /** What an interrupted restore of the same run has written. */
        PART_OF_THIS_RUN,
        PART_OF_ANOTHER_RUN,
        OTHER_FILES
    }

    static VolumeAction choose(Content content, ConflictPolicy policy) {
        boolean replace = policy == ConflictPolicy.Recreate;
        return switch (content) {
            case EMPTY -> FILL;
            case PART_OF_THIS_RUN -> replace ? REPLACE : FILL;
            case PART_OF_ANOTHER_RUN -> replace ? REPLACE : REJECT;
            case OTHER_FILES -> replace ? REPLACE : policy == ConflictPolicy.Fail ? REJECT : KEEP;
        };
    }
}
