package io.davit.app.snapshot;

import io.davit.storage.restore.RestoredRevisions;
import java.time.Instant;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The option of the restore commands that raises the revision at which a store continues. */
public final class RevisionBumpOption {

    /** The limit for a user's revision, which leaves room in 64 bits for later restores. */
    public static final long MAX_REVISION = 10_000_000_000_000_000L;

    @Spec(Spec.Target.MIXEE)
    private CommandSpec command;

    private long bump = 1;

    @Option(
            names = "--bump-revision",
            paramLabel = "NUMBER",
            description =
                    "Continues at least this far above the highest known revision. Needed only if this machine's clock is behind.")
    void setBump(long value) {
        if (value < 1 || value > MAX_REVISION) {
            throw new ParameterException(
                    command.commandLine(), "--bump-revision must be between 1 and " + MAX_REVISION);
        }
        bump = value;
    }

    public long continueAfter(long highest) {
        return RestoredRevisions.continueAfter(highest, bump, Instant.now());
    }

    public long continueEtcdAfter(long highest) {
        return RestoredRevisions.continueEtcdAfter(highest, bump, Instant.now());
    }
}
