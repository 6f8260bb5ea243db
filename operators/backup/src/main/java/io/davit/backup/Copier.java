package io.davit.backup;

import io.davit.backup.capture.Captured;
import io.davit.crds.backup.Backup;
import io.davit.crds.backup.Restore;
import io.davit.repository.run.RunReader;
import io.davit.repository.run.RunWriter;
import io.davit.repository.run.Verification;
import java.util.function.Consumer;

/** Makes copies, proves them, and brings back what they have. */
interface Copier {

    /** Copies what the Backup names into the run. */
    Captured capture(Backup backup, RunWriter run, Consumer<String> progress);

    /** Restores the run for a test. */
    Verification verify(RunReader run);

    Restore.Status restore(Restore restore, RunReader run, Consumer<Restore.Status> progress);

    /**
     * Deletes the pods of an attempt that the operator did not finish.
     *
     * @param owner the id of a run, or the uid of a Restore
     */
    void deleteLeftoverPods(String owner);
}
