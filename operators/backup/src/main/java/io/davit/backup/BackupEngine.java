package io.davit.backup;

import io.davit.backup.capture.CaptureContext;
import io.davit.backup.capture.CaptureResult;
import io.davit.crds.backup.Backup;
import io.davit.crds.backup.Restore;
import io.davit.repository.run.RunReader;
import io.davit.repository.run.RunWriter;
import io.davit.repository.run.Verification;
import java.util.function.Consumer;

/** Takes, verifies and restores backups. */
interface BackupEngine {

    /** Writes the Backup's sources to the run. */
    CaptureResult capture(Backup backup, RunWriter run, CaptureContext context);

    /** Runs the post hooks that an interrupted attempt of the run still owes. */
    void runPendingHooks(Backup backup, String runUid);

    /** Verifies the run with a test restore. */
    Verification verify(RunReader run);

    Restore.Status restore(Restore restore, RunReader run, Consumer<Restore.Status> progress);

    /**
     * Deletes the pods of an interrupted attempt.
     *
     * @param owner the ID of a run, or the UID of a Restore
     */
    void deleteLeftoverPods(String owner);
}
