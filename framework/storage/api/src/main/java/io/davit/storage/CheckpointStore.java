package io.davit.storage;

import java.nio.file.Path;

/** A store whose checkpoints this process can open, and so verify. */
public interface CheckpointStore extends Store {

    /** Opens what {@link #checkpoint(Path)} has written. The caller closes it. */
    Store openCheckpoint(Path directory);
}
