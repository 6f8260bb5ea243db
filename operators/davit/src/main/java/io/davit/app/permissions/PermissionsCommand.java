package io.davit.app.permissions;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code davit permissions}: analyzes the RBAC permissions of service accounts. */
@Command(
        name = "permissions",
        description = "Compares a service account's RBAC permissions with the requests it makes.",
        mixinStandardHelpOptions = true,
        subcommands = PermissionsCompareCommand.class,
        synopsisSubcommandLabel = "compare")
public final class PermissionsCommand implements Runnable {

    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "missing subcommand: compare");
    }
}
