package io.davit.app.rights;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code davit rights}: analyzes the RBAC permissions of service accounts. */
@Command(
        name = "rights",
        description = "Compares a service account's RBAC permissions with the requests it makes.",
        mixinStandardHelpOptions = true,
        subcommands = RightsCompareCommand.class,
        synopsisSubcommandLabel = "compare")
public final class RightsCommand implements Runnable {

    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "missing subcommand: compare");
    }
}
