package io.davit.app.rights;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code davit rights}: what service accounts may do, and what they do. */
@Command(
        name = "rights",
        description = "Compares the rights of a service account with what it does.",
        mixinStandardHelpOptions = true,
        subcommands = RightsCompareCommand.class,
        synopsisSubcommandLabel = "compare")
public final class RightsCommand implements Runnable {

    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "say what to do: compare");
    }
}
