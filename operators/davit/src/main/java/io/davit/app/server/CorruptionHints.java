package io.davit.app.server;

import io.davit.app.cli.CommandException;
import io.davit.storage.embedded.DamagedException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Adds recovery instructions to store corruption errors. */
final class CorruptionHints {

    private CorruptionHints() {}

    /** Returns the failure, with recovery instructions added if corruption caused it. */
    static RuntimeException addRecoveryHint(RuntimeException failure, @Nullable Path data) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof DamagedException damaged) {
                String location = data == null ? "" : " --data " + data;
                return new CommandException(
                        damaged.problem()
                                + ". Nothing was changed. Restore a snapshot: ./davit snapshot restore"
                                + " SNAPSHOT" + location + "; or continue from the last readable revision: ./davit up"
                                + location + " --open-damaged",
                        failure);
            }
        }
        return failure;
    }
}
