package io.davit.backup.recovery;

import io.davit.backup.restore.Advice;
import io.davit.backup.restore.ClusterRestorer;
import io.davit.backup.restore.RestoreSpecBuilder;
import io.davit.crds.backup.Restore;
import io.davit.repository.run.RunReader;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;

/** Carries out the Restores of a recovery. */
public interface RestoreRunner {

    /** Runs a Restore to its end. The listener also receives its final status. */
    Restore.Status run(RestoreSpecBuilder spec, Consumer<Restore.Status> listener);

    /** Checks that the cluster would accept such a Restore, and what it needs. */
    default void requirePermissions(RestoreSpecBuilder spec) {}

    /** Describes what goes on or remains in the cluster if this process ends now. */
    default List<String> leftovers() {
        return List.of();
    }

    /** Waits for the Restores of an interrupted attempt. */
    default void awaitEarlierRestores(Consumer<Restore.Status> listener) {}

    /** Removes what the Restores needed. */
    default void cleanUp() {}

    /** Returns a runner that needs no operator, and sends all data from this process. */
    static RestoreRunner inProcess(ClusterRestorer restorer, RunReader run) {
        return (spec, listener) -> {
            Restore restore = new Restore();
            restore.setSpec(spec.build());
            Advice.RECOVER_COMMAND.requestFor(restore);
            Restore.Status status = restorer.withUnlimitedChangeList()
                    .withPodOwner(Recovery.nameFor(run.run().id()))
                    .restore(restore, run, listener)
                    .completed(Instant.now());
            listener.accept(status);
            return status;
        };
    }
}
