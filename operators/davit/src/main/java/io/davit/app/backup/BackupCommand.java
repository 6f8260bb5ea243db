package io.davit.app.backup;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code davit backup}: starts backup runs, and inspects existing ones with or without a cluster. */
@Command(
        name = "backup",
        description = "Starts, lists, compares, verifies, restores and deletes backups.",
        mixinStandardHelpOptions = true,
        subcommands = {
            BackupNowCommand.class,
            BackupListCommand.class,
            BackupDescribeCommand.class,
            BackupFilesCommand.class,
            BackupDiffCommand.class,
            BackupVerifyCommand.class,
            BackupRestoreCommand.class,
            BackupRecoverCommand.class,
            BackupDeleteCommand.class,
            BackupRotateKeyCommand.class,
            BackupResticPasswordCommand.class
        },
        synopsisSubcommandLabel = "COMMAND")
public final class BackupCommand implements Runnable {

    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        throw new ParameterException(
                spec.commandLine(),
                "missing subcommand: now, list, describe, files, diff, verify, restore, recover, delete, rotate-key or restic-password");
    }
}
