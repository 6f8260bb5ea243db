package io.davit.app.server;

import io.davit.app.cli.Problem;
import io.davit.storage.embedded.DamagedException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Says what a user of the command can do about a damaged store. */
final class Damage {

    private Damage() {}

    /** The same failure; with the ways out when damage is its cause. */
    static RuntimeException explained(RuntimeException failure, @Nullable Path data) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof DamagedException damaged) {
                String where = data == null ? "" : " --data " + data;
                return new Problem(
                        damaged.problem()
                                + ". Nothing was changed. Put a snapshot in its place: ./davit snapshot restore"
                                + " SNAPSHOT" + where + "; or go on from its last readable revision: ./davit up"
                                + where + " --open-damaged",
                        failure);
            }
        }
        return failure;
    }
}
